package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pinned jobs and a manual job in Spring Boot, on two workers and a web instance in real JVMs. */
@Tag("thorough")
class BackOfficeDeploymentTest {
  private static final Duration WAIT = Duration.ofMinutes(2);
  private static final int AFTER_SIGTERM = 143;
  private static final String WEB = "web";
  private static final String MANUAL = "repair";
  private static final List<String> SCHEDULED = List.of("export", "mail");
  private static final List<String> WORKERS = List.of("node1", "node2");

  private final List<ChildJvm> all = new ArrayList<>();
  private final Map<String, Process> living = new HashMap<>();

  /** The node that had the manual job at each request. */
  private final List<String> requests = new ArrayList<>();

  private PostgresServer database;
  private String store;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @ParameterizedTest(name = "with ZooKeeper: {0}")
  @ValueSource(booleans = {false, true})
  void jobsKeepToTheirNodesAndAManualJobRunsOnlyOnRequest(boolean withZooKeeper) throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    System.out.println("the logs are in " + folder);
    try (PostgresServer server = new PostgresServer();
        EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        AutoCloseable jvms = () -> all.forEach(ChildJvm::close)) {
      database = server;
      database.query(BackOffice.SCHEMA);
      store = "--pacekeeper.store=datasource";
      if (withZooKeeper) {
        zooKeeper.start();
        store = "--pacekeeper.servers=" + zooKeeper.connectString();
      }
      String address = withZooKeeper ? zooKeeper.connectString() : database.url();
      start(WEB, 1);
      try (ClusterClient client =
          new StoreSettings(address, null, null, null, WAIT, Map.of()).connect()) {
        failOver(client);
        rollOut(client);
      }

      assertThat(nodesOfRuns(MANUAL)).as("one run for each request").isEqualTo(requests);
      for (String job : SCHEDULED) {
        assertThat(nodesOfRuns(job)).as("the nodes of " + job).hasSameElementsAs(WORKERS);
      }
      for (ChildJvm jvm : all) {
        assertThat(jvm.output().lines())
            .as("warnings of the beans and their annotations")
            .noneMatch(line -> line.matches(".* WARN .*(BackOffice|@Ha|@Location).*"));
      }
    }
  }

  private void failOver(ClusterClient client) throws Exception {
    awaitThatNoJobHasANode(client);
    start("node1", 1);
    runAllJobsOn("node1", client);
    start("node2", 1);

    kill("node1");
    runAllJobsOn("node2", client);

    kill("node2");
    awaitThatNoJobHasANode(client);
    start("node1", 1);
    start("node2", 1);
  }

  private void rollOut(ClusterClient client) throws Exception {
    stop("node1");
    runAllJobsOn("node2", client);
    start("node1", 2);

    stop(WEB);
    start(WEB, 2);

    stop("node2");
    runAllJobsOn("node1", client);
    start("node2", 2);
    awaitScheduledRuns(WORKERS);
  }

  /** The cluster has decided so, although the web instance is online and has the jobs' code. */
  private static void awaitThatNoJobHasANode(ClusterClient client) {
    patiently()
        .untilAsserted(() ->
            assertThat(client.status().resources())
                .hasSize(3)
                .allSatisfy(job -> {
                  assertThat(job.active()).isEmpty();
                  assertThat(client.explain(job.id()).toText()).contains("no node can run it");
                }));
  }

  private void runAllJobsOn(String node, ClusterClient client) throws SQLException {
    awaitScheduledRuns(List.of(node));
    patiently()
        .untilAsserted(() ->
            assertThat(client.status().resources())
                .filteredOn(job -> job.id().equals(MANUAL))
                .flatMap(job -> job.active())
                .filteredOn(one -> one.phase() == Phase.STARTED)
                .map(Activity::node)
                .containsExactly(node));
    client.admin().runJob(MANUAL).applyAndWait(WAIT);
    requests.add(node);
  }

  private void awaitScheduledRuns(List<String> nodes) throws SQLException {
    for (String job : SCHEDULED) {
      int before = nodesOfRuns(job).size();
      patiently()
          .untilAsserted(() ->
              assertThat(nodesOfRuns(job).stream().skip(before))
                  .as("the nodes of new runs of " + job)
                  .containsAnyElementsOf(nodes));
    }
  }

  private List<String> nodesOfRuns(String job) throws SQLException {
    return database.query("select node from run where job = '" + job + "' order by number");
  }

  private void start(String node, int version) throws IOException {
    Path log = folder.resolve(all.size() + "-" + node + ".log");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--spring.config.name=back-office",
                "--spring.main.web-application-type=none",
                "--spring.datasource.url=" + database.url(),
                store,
                "--pacekeeper.cluster=office",
                "--pacekeeper.node=" + node,
                "--pacekeeper.application-version=" + version,
                "--pacekeeper.warmup=false"));
    if (node.equals(WEB)) {
      arguments.add("--pacekeeper.attributes.role=web");
    }
    ChildJvm jvm = ChildJvm.start(log, BackOffice.class, arguments.toArray(String[]::new));
    all.add(jvm);
    living.put(node, jvm.process());
    patiently()
        .failFast("see " + log, () -> !jvm.process().isAlive())
        .until(() -> jvm.output().contains(node + " joined"));
  }

  private void kill(String node) throws InterruptedException {
    ChildJvm.awaitEnd(Objects.requireNonNull(living.remove(node)).destroyForcibly());
  }

  private void stop(String node) throws InterruptedException {
    Process jvm = Objects.requireNonNull(living.remove(node));
    jvm.destroy();
    assertThat(ChildJvm.awaitEnd(jvm)).as("the exit status of " + node).isEqualTo(AFTER_SIGTERM);
  }

  private static ConditionFactory patiently() {
    return await().atMost(WAIT).pollInterval(Duration.ofMillis(250));
  }
}
