package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * All examples run on two real JVMs with the defaults, and begin on node1. The two that have a
 * backend lose it. Prints how long they need to work again.
 */
@Tag("thorough")
@EnabledOnOs(OS.LINUX)
class LostBackendTest {
  private static final List<Example> WITH_BACKEND = List.of(Example.KAFKA, Example.DEBEZIUM);
  private static final List<String> NODES = List.of("node1", "node2");

  /** Longer than either example waits for its backend. */
  private static final Duration BEYOND_PATIENCE = Duration.ofSeconds(40);

  private static final Duration TWO_MINUTES = Duration.ofMinutes(2);

  private final List<Process> jvms = new ArrayList<>();
  @AutoClose private BusyCluster cluster;
  private ZooKeeperCluster client;

  @BeforeEach
  void startNodes() throws Exception {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "backend");
    System.out.println("The logs of the JVMs are in " + folder);
    cluster = new BusyCluster(folder, 1);
    jvms.add(cluster.start("node1"));
    awaitWork("the start", List.of("node1"));
    jvms.add(cluster.start("node2"));
    client = cluster.connect();
  }

  @AfterEach
  void noJvmHasHaltedAndNoOtherServiceHasFailed() {
    try (ZooKeeperCluster closing = client) {
      assertThat(jvms).allMatch(Process::isAlive);
      if (client != null) {
        assertThat(failed()).isSubsetOf(Example.KAFKA.resource, Example.DEBEZIUM.resource);
      }
    }
  }

  /** Debezium counts its retries for the engine's whole life, so one outage would prove little. */
  @Test
  void neitherAnIdleSourceNorOutagesOf15SecondsRestartAService() throws Exception {
    holdsFor(BEYOND_PATIENCE, () -> failed().isEmpty());

    for (int outage = 1; outage <= 3; outage++) {
      onRoutes(NODES, TcpProxy::refuse);
      holdsFor(Duration.ofSeconds(15), () -> failed().isEmpty());
      onRoutes(NODES, TcpProxy::heal);
      awaitWork("the end of an outage of 15 s", List.of("node1"));
    }

    assertThat(failed()).isEmpty();
  }

  @Test
  void aServiceLeavesTheNodeThatItsBackendRefusesAndWorksThereAgainLater() throws Exception {
    onRoutes(List.of("node1"), TcpProxy::refuse);

    Map<Example, Duration> took = awaitWork("the refusal of node1", List.of("node2"));

    assertThat(took.get(Example.KAFKA)).isLessThan(TWO_MINUTES);
    assertThat(took.get(Example.DEBEZIUM)).isLessThan(Duration.ofSeconds(75));

    onRoutes(List.of("node1"), TcpProxy::heal);
    client.admin().cleanupAll().applyAndWait(BusyCluster.TIMEOUT);
    client.admin().standby("node2").applyAndWait(BusyCluster.TIMEOUT);
    awaitWork("the move back", List.of("node1"));
  }

  @Test
  void aBackendThatIsDownForAllNodesShowsInTheHealthAndTheWorkResumesByItself() throws Exception {
    onRoutes(NODES, TcpProxy::refuse);

    await()
        .atMost(BusyCluster.TIMEOUT)
        .until(() -> WITH_BACKEND.stream().allMatch(e -> failed().contains(e.resource)));
    holdsFor(BEYOND_PATIENCE, () -> client.status().health() != Health.HEALTHY);

    onRoutes(NODES, TcpProxy::heal);
    awaitWork("the end of a long outage", NODES);
  }

  /** The outage of the store leaves each stop only the stop budget, as when a host is cut off. */
  @Test
  void droppedPacketsHaltNoJvm() throws Exception {
    onRoutes(NODES, TcpProxy::freeze);
    holdsFor(BEYOND_PATIENCE, () -> true);
    cluster.zooKeeper.stop();
    holdsFor(Duration.ofSeconds(25), () -> true); // The lease is 20 s.

    cluster.zooKeeper.start();
    onRoutes(NODES, TcpProxy::heal);
    awaitWork("the end of the dropped packets", NODES);
  }

  private void onRoutes(List<String> nodes, Consumer<TcpProxy> fault) {
    nodes.forEach(node -> cluster.routesOf(node).forEach(fault));
  }

  private List<String> failed() {
    return client.status().failures().stream().map(FailedOperation::resource).toList();
  }

  private void holdsFor(Duration time, Callable<Boolean> condition) {
    await()
        .pollInterval(Duration.ofMillis(500))
        .failFast(() -> {
          assertThat(jvms).allMatch(Process::isAlive);
          assertThat(condition.call()).as("the condition holds all the time").isTrue();
        })
        .during(time)
        .atMost(time.plusSeconds(30))
        .until(() -> true);
  }

  /** Adds orders until both examples have handled one on these nodes, and returns their times. */
  private Map<Example, Duration> awaitWork(String after, List<String> nodes) {
    long began = System.nanoTime();
    Map<Example, Duration> took = new EnumMap<>(Example.class);
    await("work on " + nodes + " after " + after)
        .pollInterval(Duration.ofSeconds(1))
        .atMost(TWO_MINUTES.plusSeconds(10))
        .untilAsserted(() -> {
          cluster.addOrder();
          for (Example example : WITH_BACKEND) {
            cluster.work(example).stream()
                .filter(piece -> piece.began() > began && nodes.contains(piece.node()))
                .findFirst()
                .ifPresent(piece -> took.put(example, Duration.ofNanos(piece.began() - began)));
          }
          assertThat(took).containsOnlyKeys(WITH_BACKEND);
        });
    took.forEach((example, time) ->
        System.out.printf(
            Locale.ROOT,
            "| %s | works %.1f s after %s |%n",
            example,
            time.toMillis() / 1e3,
            after));
    return took;
  }
}
