package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four processes of {@code pk host run} with its defaults become a cluster, lose a node and get it
 * back, in the order and with the flags of pcs.
 */
@Tag("thorough")
@Timeout(600)
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class PcsOrderTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String ALL = "node1 node2 node3 node4";

  @TempDir Path folder;
  private final Map<String, String> environment =
      new HashMap<>(Map.of("PACEKEEPER_CLUSTER", "web"));

  @Test
  void onZooKeeper() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      environment.put("PACEKEEPER_STORE", zooKeeper.connectString());
      environment.put("PACEKEEPER_CREDENTIALS", "web:a-long-secret-of-the-nodes");
      withDaemons();
    }
  }

  @Test
  void onPostgres() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer server = new PostgresServer()) {
      String owner = server.newDatabase();
      environment.put("PACEKEEPER_STORE", server.url(owner, owner));
      withDaemons();
    }
  }

  private void withDaemons() throws Exception {
    List<Process> daemons = new ArrayList<>();
    try {
      for (String node : ALL.split(" ", -1)) {
        daemons.add(daemon(node));
      }
      awaitHealthy(ALL);
      administer();
      keepANodeWhoseHostRunsOn();
      assertThat(daemons).allMatch(Process::isAlive);
    } finally {
      for (Process daemon : daemons) {
        daemon.descendants().forEach(ProcessHandle::destroyForcibly);
        daemon.destroyForcibly().waitFor();
      }
    }
  }

  private void administer() {
    done("host auth " + ALL + " --wait=2m");
    done("cluster setup web " + ALL + " --start --enable --wait");
    done("cluster start --all");
    done("cluster enable --all");
    assertThat(awaitHealthy(ALL)).contains("Closed: 4 nodes");

    done("cluster node remove node4");
    assertThat(awaitHealthy("node1 node2 node3")).contains("Closed: 3 nodes");

    done("host auth node4 --wait=2m");
    done("cluster node add node4 --start --enable");
    assertThat(awaitHealthy(ALL)).contains("Closed: 4 nodes", "node4: takes part, enabled");
  }

  /** In maintenance the stop leaves a resource running, which a removal would start elsewhere. */
  private void keepANodeWhoseHostRunsOn() {
    assumeTrue(
        AgentCatalog.ofHost().has("ocf:pacemaker:Dummy"),
        "skipped: pacemaker-resource-agents is not installed");
    done("resource create app ocf:pacemaker:Dummy state=" + folder.resolve("app") + " --disabled");
    // All nodes share this host, so the others must not look for the resource.
    done("constraint location add only app node4 100 resource-discovery=exclusive");
    done("resource enable app --wait");
    done("maintenance on");

    assertThat(pk("cluster node remove node4").err()).contains("was not deleted: it is unclean");
    assertThat(pk("cluster status").out()).contains("Closed: 4 nodes");
  }

  private Process daemon(String node) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Pk.class.getName(),
            "host",
            "run",
            "--node=" + node,
            "--folder=" + folder.resolve(node));
    builder.environment().putAll(environment);
    return builder
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve(node + ".log").toFile())
        .start();
  }

  private String awaitHealthy(String online) {
    return await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> pk("cluster status").out(),
            text -> text.contains("Health: healthy") && text.contains("[ " + online + " ]"));
  }

  private void done(String line) {
    PkCall call = pk(line);
    assertThat(call.status()).as("%s: %s", line, call).isEqualTo(ExitStatus.DONE);
  }

  private PkCall pk(String line) {
    return PkCall.pk(environment, line.split(" ", -1));
  }
}
