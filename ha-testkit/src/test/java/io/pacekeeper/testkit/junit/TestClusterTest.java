package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cluster that tests of applications use, in memory. */
@HaCluster(nodes = 3)
class TestClusterTest {
  private final List<String> calls = Collections.synchronizedList(new ArrayList<>());

  @HaResource("ledger")
  public final class Ledger {
    @Start
    public void start(Activation activation) {
      activation.requireValid();
      calls.add("start");
    }

    @Stop
    public void stop() {
      calls.add("stop");
    }

    @Monitor(interval = "10s")
    public boolean healthy() {
      calls.add("monitor");
      return true;
    }
  }

  @BeforeEach
  void start(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
  }

  @Test
  void everyNodeLocatesAServiceThatHasPublishedNothing() {
    try (TestCluster four = TestCluster.inMemory(4)) {
      four.start(
          node -> node.resource(Resource.whileOpen("leader", activation -> () -> {}).build()));
      String leader = four.awaitActive("leader");
      four.advance(Duration.ofSeconds(1));
      for (String node : four.nodes()) {
        assertThat(four.node(node).locate("leader").orElseThrow().node()).isEqualTo(leader);
      }
    }
  }

  @Test
  void nodesThatAreCutOffLocateAServiceUntilItStops(TestCluster cluster) {
    String home = cluster.awaitActive("ledger");
    cluster.advance(Duration.ofSeconds(30));
    cluster.nodes().forEach(cluster::cutOff);

    cluster.advance(Duration.ofSeconds(5));
    assertThat(locating(cluster)).as("after a short time").isEqualTo(cluster.nodes());

    cluster.await(() -> cluster.activeOn("ledger").isEmpty());
    assertThat(locating(cluster)).as("when it has stopped").doesNotContain(home);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(locating(cluster)).as("when all have lost their right").isEmpty();

    cluster.nodes().forEach(cluster::reconnect);
    cluster.await(() -> locating(cluster).equals(cluster.nodes()));
  }

  @Test
  void aNodeThatHasLeftLocatesNothing(TestCluster cluster) {
    String home = cluster.awaitActive("ledger");
    String other = cluster.nodes().stream().filter(node -> !node.equals(home)).findAny().get();
    cluster.advance(Duration.ofSeconds(1));
    cluster.node(other).leave();
    assertThat(locating(cluster)).hasSize(2).doesNotContain(other);
  }

  private static List<String> locating(TestCluster cluster) {
    return cluster.nodes().stream()
        .filter(node -> cluster.node(node).locate("ledger").isPresent())
        .toList();
  }

  @Test
  void anotherNodeTakesOverFromOneThatWasKilled(TestCluster cluster) {
    String first = cluster.awaitActive("ledger");
    cluster.crash(first);
    assertThat(cluster.activeOn("ledger")).isEmpty();
    String second = cluster.awaitMove("ledger", first);
    assertThat(second).isNotEqualTo(first);
    assertThat(calls).doesNotContain("stop");
    cluster.assertAtMostOneActive();

    cluster.restart(first);
    assertThat(cluster.node(first).status().toText()).contains(first);
    assertThat(cluster.activeOn("ledger")).containsExactly(second);
  }

  @Test
  void aShortPauseMovesNothingAndALongOneKillsTheNode(TestCluster cluster) {
    String first = cluster.awaitActive("ledger");
    cluster.pause(first);
    cluster.advance(Duration.ofSeconds(8));
    cluster.resume(first);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.activeOn("ledger")).containsExactly(first);

    cluster.pause(first);
    assertThat(cluster.awaitMove("ledger", first)).isNotEqualTo(first);
    assertThatThrownBy(() -> cluster.resume(first))
        .hasMessage(first + " does not run: call restart first");
    cluster.assertAtMostOneActive();
  }

  @Test
  void aServiceStartsElsewhereOnlyWhenThePausedNodeIsDead(TestCluster cluster) {
    String first = cluster.awaitActive("ledger");
    cluster.pause(first);
    cluster.awaitMove("ledger", first);
    cluster.assertAtMostOneActive();
  }

  @Test
  void aNodeThatIsCutOffStopsItsServicesBeforeAnotherStartsThem(TestCluster cluster) {
    String first = cluster.awaitActive("ledger");
    cluster.cutOff(first);
    cluster.awaitMove("ledger", first);
    assertThat(calls.stream().filter(call -> !call.equals("monitor")))
        .containsExactly("start", "stop", "start");
    cluster.assertAtMostOneActive();

    cluster.reconnect(first);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.node(first).status().toText()).doesNotContain("offline");
  }

  @Test
  void anExpiredSessionMovesNothing(TestCluster cluster) {
    String first = cluster.awaitActive("ledger");
    cluster.expire(first);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.activeOn("ledger")).containsExactly(first);
    assertThat(calls).doesNotContain("stop");
  }

  @Test
  void aFailedMonitorRestartsTheService(TestCluster cluster) {
    cluster.awaitActive("ledger");
    cluster.failMonitor("ledger");
    cluster.awaitActive("ledger");
    assertThat(calls.stream().filter(call -> !call.equals("monitor")))
        .containsExactly("start", "stop", "start");
  }

  @Test
  void aServiceThatHangsWithoutAMonitorStaysWhereItIs() {
    Resource hanging =
        Resource.whileRunning(
                "worker",
                activation -> {
                  calls.add("hangs");
                  new CountDownLatch(1).await();
                })
            .build();
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node -> node.resource(hanging));
      String first = cluster.awaitActive("worker");
      cluster.await(() -> calls.contains("hangs"));

      cluster.advance(Duration.ofMinutes(10));

      assertThat(cluster.activeOn("worker")).containsExactly(first);
      assertThat(calls).containsOnlyOnce("hangs");
    }
  }

  @Test
  void theApplicationSeesTheNodeAsInProduction(TestCluster cluster) throws Exception {
    HaNode node = cluster.node(cluster.awaitActive("ledger"));
    node.addListener(
        "ledger",
        new ResourceListener() {
          @Override
          public void started(Activation activation) {
            calls.add("told of the start");
          }

          @Override
          public void stopped(Activation activation) {
            calls.add("told of the end");
          }
        });
    node.activation("ledger").orElseThrow().publish("address", "here");
    HaNode other = cluster.node(cluster.nodes().get(2));
    cluster.await(() -> other.locate("ledger").isPresent());
    assertThat(node.isActive("ledger")).isTrue();
    assertThat(node.explain("ledger").toText()).contains(node.name());

    node.release("ledger");
    String second = cluster.awaitMove("ledger", node.name());
    assertThat(node.isActive("ledger")).isFalse();
    assertThat(cluster.node(second).awaitActive("ledger", Duration.ofSeconds(1))).isTrue();
    assertThat(calls).contains("told of the start", "told of the end");

    cluster.node(second).close();
    assertThat(cluster.awaitMove("ledger", second)).isNotEqualTo(second);
    cluster.assertAtMostOneActive();
  }

  @Test
  void whatCannotBeDoneIsSaidWithItsRemedy(TestCluster cluster) {
    assertThatThrownBy(() -> cluster.crash("node4"))
        .hasMessage("there is no node node4: the cluster has node1, node2, node3");
    assertThatThrownBy(() -> cluster.restart("node1"))
        .hasMessage("node1 runs: crash it first, or let it leave");
    assertThatThrownBy(() -> cluster.start(node -> {}))
        .hasMessage("the cluster is started already: use restart for a node");
    assertThatThrownBy(() -> cluster.awaitActive("leger"))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("leger is not active on any node within 5 minutes. ");
  }

  @Test
  void theSameTestGivesTheSameHistory() {
    assertThat(history()).isEqualTo(history()).contains("ledger started");
  }

  private String history() {
    try (TestCluster cluster = TestCluster.inMemory(3)) {
      cluster.start(node -> node.resource(new Ledger()));
      String first = cluster.awaitActive("ledger");
      cluster.failMonitor("ledger");
      cluster.cutOff(first);
      cluster.awaitMove("ledger", first);
      return cluster.toString();
    }
  }

  @Test
  void threadsOfAServiceAreWaitedForAndEnd() throws Exception {
    CountDownLatch ended = new CountDownLatch(2);
    AtomicInteger rounds = new AtomicInteger();
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      Resource worker =
          Resource.whileRunning(
                  "worker",
                  activation -> {
                    rounds.incrementAndGet();
                    try {
                      new CountDownLatch(1).await();
                    } finally {
                      ended.countDown();
                    }
                  })
              .build();
      cluster.start(node -> node.resource(worker));
      String first = cluster.awaitActive("worker");
      cluster.await(() -> rounds.get() == 1);
      cluster.crash(first);
      cluster.awaitMove("worker", first);
      cluster.await(() -> rounds.get() == 2);
    }
    assertThat(ended.getCount()).isZero();
  }
}
