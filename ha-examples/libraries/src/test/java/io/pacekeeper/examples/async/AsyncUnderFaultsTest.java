package io.pacekeeper.examples.async;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;

/** Takes a real verticle and a real Flux job through faults, on real JVMs with the defaults. */
@Tag("thorough")
@EnabledOnOs(OS.LINUX)
@Timeout(600)
class AsyncUnderFaultsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration OUTAGE = ofSeconds(25); // The lease is 20 s.
  private static final int HALTED = 79;
  private static final int BY_SIGTERM = 143;

  private record Store(String address, Executable stop, Executable start) {}

  private final Path folder;
  private final Map<String, Process> jvms = new HashMap<>();

  AsyncUnderFaultsTest() throws IOException {
    folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "async");
    Files.createFile(folder.resolve(AsyncNode.EVENTS));
    System.out.println("The logs of the JVMs are in " + folder);
  }

  @AfterEach
  void endJvms() {
    jvms.values().forEach(Process::destroyForcibly);
  }

  @Test
  void nothingOverlapsOnZooKeeper() throws Throwable {
    try (var server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      Store store = new Store(server.connectString(), server::stop, server::start);
      start(store, "node1");
      try (var client = ZooKeeperCluster.builder(store.address).cluster("shop").connect()) {
        liveThroughTheFaults(store, client.admin());
      }
    }
  }

  @Test
  void nothingOverlapsOnPostgres() throws Throwable {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    try (var server = new PostgresServer()) {
      Store store = new Store(server.url(), server::stop, server::start);
      start(store, "node1");
      try (var client = PostgresCluster.connect(store.address, "shop")) {
        liveThroughTheFaults(store, client.admin());
      }
    }
  }

  private void liveThroughTheFaults(Store store, ClusterAdmin admin) throws Throwable {
    awaitWorkOn("node1");
    start(store, "node2");

    // A move during a run, and a move back during a start of 12 s.
    slowDeployment(12, () -> admin.standby("node1").applyAndWait(TIMEOUT.dividedBy(2)));
    admin.endStandby("node1").applyAndWait(TIMEOUT);
    admin.standby("node2").applyAndWait(TIMEOUT);
    awaitWorkOn("node1");
    admin.endStandby("node2").applyAndWait(TIMEOUT);

    // SIGTERM during a run, and then on the successor during a start that needs an early stop.
    slowDeployment(14, () -> terminate("node1"));
    start(store, "node3");
    terminate("node2");
    awaitWorkOn("node3");

    // kill -9. The successor's start takes 34 s, times out, and is undeployed afterwards.
    start(store, "node4");
    slowDeployment(34, () -> jvm("node3").destroyForcibly());
    start(store, "node5");
    awaitWorkOn("node5", "poll");
    assertThat(log("node4")).contains("is called early", "succeeded after");

    // An outage of the store while both work.
    awaitWorkOn("node", "send");
    store.stop.execute();
    await("no JVM halts in the outage")
        .during(OUTAGE)
        .atMost(OUTAGE.plusSeconds(5))
        .until(() -> jvm("node4").isAlive() && jvm("node5").isAlive());

    // A second outage during a start of 35 s, which nothing can end.
    String starting = slowDeployment(35, store.start);
    store.stop.execute();
    assertThat(jvm(starting).onExit()).succeedsWithin(OUTAGE);
    assertThat(jvm(starting).exitValue()).isEqualTo(HALTED);
    assertThat(log(starting))
        .contains("the stage of " + VerticleService.class.getName() + ".start");
    store.start.execute();
    awaitWorkOn(starting.equals("node4") ? "node5" : "node4", "poll");

    assertThat(stays("poll")).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(7);
    assertThat(stays("send")).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(5);
    System.out.println("The verticle worked in " + stays("poll") + ", the job in " + stays("send"));
  }

  private void start(Store store, String node) throws IOException {
    List<String> command =
        ChildJvm.command(
            List.of("-Xmx256m"), AsyncNode.class.getName(), store.address, node, folder.toString());
    jvms.put(
        node,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(node + ".log").toFile())
            .start());
    await().atMost(TIMEOUT).until(() -> log(node).contains(AsyncNode.JOINED));
  }

  private Process jvm(String node) {
    return Objects.requireNonNull(jvms.get(node));
  }

  private String log(String node) throws IOException {
    return Files.readString(folder.resolve(node + ".log"));
  }

  private void terminate(String node) throws InterruptedException {
    jvm(node).destroy();
    assertThat(ChildJvm.awaitEnd(jvm(node))).as("the status after SIGTERM").isEqualTo(BY_SIGTERM);
  }

  /** Lets the deployment that follows a fault take this long. Returns its node once it begins. */
  private String slowDeployment(int seconds, Executable fault) throws Throwable {
    int before = events("deploy").size();
    Files.writeString(folder.resolve(AsyncNode.SLOW), Integer.toString(seconds));
    fault.execute();
    await().atMost(TIMEOUT).until(() -> events("deploy").size() > before);
    return events("deploy").get(before).split("/")[0];
  }

  private void awaitWorkOn(String node) throws IOException {
    awaitWorkOn(node, "poll");
    awaitWorkOn(node, "send");
  }

  private void awaitWorkOn(String node, String event) throws IOException {
    int before = events(event).size();
    await(event + " on " + node)
        .atMost(TIMEOUT)
        .until(() -> events(event).stream().skip(before).anyMatch(one -> one.startsWith(node)));
  }

  private List<String> events(String event) throws IOException {
    return Files.readAllLines(folder.resolve(AsyncNode.EVENTS)).stream()
        .filter(line -> line.startsWith(event + " "))
        .map(line -> line.substring(event.length() + 1))
        .toList();
  }

  /** Returns who has worked, in that order. A stay that overlaps another appears twice. */
  private List<String> stays(String event) throws IOException {
    List<String> stays = new ArrayList<>();
    for (String stay : events(event)) {
      if (stays.isEmpty() || !stays.get(stays.size() - 1).equals(stay)) {
        stays.add(stay);
      }
    }
    return stays;
  }
}
