package io.pacekeeper.compatibility.unattended;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.compatibility.unattended.Journal.Entry;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Spring Boot application on real JVMs, with PostgreSQL and Prometheus, that no administrator
 * looks after. Every option and every alert rule is as shipped, so most of the time is waiting.
 *
 * <p>The application has 32 shards. It is scaled to 1, 2, 3, 5 and 2 JVMs, a release is rolled out
 * and back with new names, and PostgreSQL stops for a little over a minute. Critical alerts have to
 * fire for that outage alone, and none at the end.
 *
 * <p>The test is in this module because it needs the class path of Spring Boot.
 */
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class UnattendedClusterTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration OUTAGE = Duration.ofMinutes(1);

  /** Failures count for five minutes after the last start. */
  private static final Duration UNTIL_FAILURES_ARE_FORGOTTEN = Duration.ofMinutes(8);

  private static final List<String> BOOKING =
      Stream.concat(
              Stream.of("ledger", "invoices"),
              IntStream.range(0, Bookshop.SHARDS).mapToObj(number -> "shard:" + number))
          .toList();
  private static final Set<String> OUTAGE_ALERTS =
      Set.of(
          "PacekeeperNotExactlyOneActive ledger",
          "PacekeeperNotExactlyOneActive invoices",
          "PacekeeperNotExactlyOneActive shard",
          "PacekeeperClusterFailed");

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  private final long began = System.nanoTime();
  private Journal journal;
  private PostgresServer database;
  private Prometheus prometheus;
  private Deployment deployment;
  private String servers;

  @Test
  void servicesOutliveScalingReleasesAndAnOutageOfTheDatabaseAndOnlyThatRaisesAlerts()
      throws Exception {
    Assumptions.assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    tell("the logs are in " + folder);
    journal = new Journal(folder.resolve("journal"));
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        PostgresServer postgres = new PostgresServer();
        Prometheus monitoring = new Prometheus(folder.resolve("prometheus"))) {
      database = postgres;
      prometheus = monitoring;
      zooKeeper.start();
      servers = zooKeeper.connectString();
      database.query(Bookshop.TABLE);
      prometheus.awaitRules();
      try (Deployment jvms = new Deployment(folder, servers, database, journal, prometheus)) {
        deployment = jvms;
        scale();
        releaseAndRollBack();
        assertNoOutageAndNoAlert();
        takeTheDatabaseAway();
        awaitTheEndOfAllAlerts();
        assertThatNoRowCameFromAnOlderActivation();
      }
    }
  }

  private void scale() throws Exception {
    for (int nodes : List.of(1, 2, 3, 5, 2)) {
      deployment.scale(nodes);
      awaitRunning("fax");
      awaitHealthy(TIMEOUT);
      tell("healthy with " + deployment.nodes());
    }
  }

  private void releaseAndRollBack() throws Exception {
    Duration rarely = Duration.ofSeconds(5);
    deployment.rollOut("second");
    awaitRunning("search");
    patiently()
        .untilAsserted(
            () -> assertThat(journal.monitorInterval("report")).isGreaterThanOrEqualTo(rarely));
    awaitHealthy(TIMEOUT);
    assertThat(resources()).contains("search").doesNotContain("fax");
    tell("released to " + deployment.nodes());

    deployment.rollOut("first");
    awaitRunning("fax");
    patiently()
        .untilAsserted(() -> assertThat(journal.monitorInterval("report")).isLessThan(rarely));
    awaitHealthy(TIMEOUT);
    assertThat(resources()).contains("fax").doesNotContain("search");
    tell("rolled back to " + deployment.nodes());
  }

  private void assertNoOutageAndNoAlert() throws Exception {
    for (String service : BOOKING) {
      assertThat(journal.maxGap(service)).as(service).isLessThan(OUTAGE);
    }
    assertThat(prometheus.fired()).isEmpty();
  }

  /** The rules wait for a minute, so the database stays away until they have had their turn. */
  private void takeTheDatabaseAway() throws Exception {
    Map<String, Entry> before = journal.active();
    database.stop();
    patiently().untilAsserted(() -> assertThat(journal.active()).containsOnlyKeys("report", "fax"));
    tell("the database is away");
    patiently()
        .atMost(OUTAGE.multipliedBy(2))
        .untilAsserted(() -> assertThat(prometheus.fired()).containsAll(OUTAGE_ALERTS));
    tell("fired: " + prometheus.fired());

    database.start();
    awaitRunning("fax");
    tell("all services are back");
    assertThat(journal.maxGap("ledger")).isGreaterThan(OUTAGE);
    assertThat(journal.active())
        .as("the services that need no database")
        .containsEntry("report", before.get("report"))
        .containsEntry("fax", before.get("fax"));
  }

  private void awaitTheEndOfAllAlerts() throws Exception {
    patiently()
        .untilAsserted(() ->
            assertThat(prometheus.pendingOrFiring()).doesNotContainAnyElementsOf(OUTAGE_ALERTS));
    tell("the critical alerts have ended");
    awaitHealthy(UNTIL_FAILURES_ARE_FORGOTTEN);
    patiently().untilAsserted(() -> assertThat(prometheus.pendingOrFiring()).isEmpty());
    awaitRunning("fax");
    tell("healthy, without alerts; fired: " + prometheus.fired());
    assertThat(prometheus.fired())
        .filteredOn(alert -> !OUTAGE_ALERTS.contains(alert))
        .isSubsetOf("PacekeeperClusterNotHealthy");
  }

  private void assertThatNoRowCameFromAnOlderActivation() throws SQLException {
    assertThat(
            database.query(
                """
                select service || ' on ' || node from (
                  select *, max(token) over (partition by service order by id) as newest from booking
                ) as bookings where token < newest
                """))
        .isEmpty();
  }

  /** Waits until each service is active on a JVM that lives, and has added a new row. */
  private void awaitRunning(String ofThisRelease) throws SQLException {
    List<String> wanted = new ArrayList<>(BOOKING);
    wanted.addAll(List.of("report", ofThisRelease));
    String last = database.query("select coalesce(max(id), 0) from booking").get(0);
    patiently()
        .untilAsserted(() -> {
          Map<String, Entry> active = journal.active();
          assertThat(active).containsOnlyKeys(wanted);
          assertThat(active.values()).extracting(Entry::node).isSubsetOf(deployment.nodes());
          assertThat(database.query("select distinct service from booking where id > " + last))
              .containsExactlyInAnyOrderElementsOf(BOOKING);
        });
  }

  /** Waits until the status has no other nodes, and it and the meters of each node say healthy. */
  private void awaitHealthy(Duration within) {
    try (ZooKeeperClusterClient client = client()) {
      patiently()
          .atMost(within)
          .untilAsserted(() -> {
            ClusterStatus status = client.status();
            assertThat(status.problems()).as(status::toText).isEmpty();
            assertThat(status.nodes())
                .extracting(NodeStatus::name)
                .containsExactlyInAnyOrderElementsOf(deployment.nodes());
            assertThat(prometheus.healthyNodes())
                .containsExactlyInAnyOrderElementsOf(deployment.nodes());
          });
    }
  }

  private List<String> resources() {
    try (ZooKeeperClusterClient client = client()) {
      return client.status().resources().stream().map(ClusterStatus.ResourceStatus::id).toList();
    }
  }

  /** The test only reads with it. */
  private ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(servers).cluster("bookshop").timeout(TIMEOUT).connect();
  }

  /** Gives up at once if a service was active twice. */
  private ConditionFactory patiently() {
    return await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .failFast(() -> assertThat(journal.active()).isNotNull());
  }

  private void tell(String what) {
    System.out.printf("%4s s: %s%n", Duration.ofNanos(System.nanoTime() - began).toSeconds(), what);
  }
}
