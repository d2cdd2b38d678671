package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Notification;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The instances of a clone hear what happens to the others, before and after. */
@HaCluster(nodes = 2)
class NotificationsTest {
  private static final Duration REST = Duration.ofSeconds(3);

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile Callable<?> listening = () -> "done";

  @HaResource("store")
  @Promotable
  public final class Store {
    private final String node = TurnThreads.current().node();

    @Start
    public void start() {
      calls.add(node + " starts");
    }

    @Stop
    public void stop() {
      calls.add(node + " stops");
    }

    @Promote
    public void promote() {
      calls.add(node + " leads");
    }

    @Demote
    public void demote() {
      calls.add(node + " follows");
    }

    @Notify(timeout = "10s")
    public void notified(Notification news) throws Exception {
      news.affected()
          .forEach(one ->
              calls.add("%s: %s %s %s".formatted(node, news.when(), news.operation(), one.node())));
      listening.call();
    }
  }

  @BeforeEach
  void start(TestCluster cluster) {
    cluster.start(node -> node.resource(new Store()));
    cluster.advance(REST);
    assertThat(calls).contains("node1 leads");
    calls.clear();
  }

  @Test
  void eachOperationStandsBetweenItsNotifications(TestCluster cluster) {
    cluster.node("node1").leave();
    cluster.advance(REST);
    assertThat(calls)
        .filteredOn(call -> !call.startsWith("node1:"))
        .containsExactly(
            "node2: BEFORE DEMOTE node1",
            "node1 follows",
            "node2: AFTER DEMOTE node1",
            "node2: BEFORE STOP node1",
            "node1 stops",
            "node2: AFTER STOP node1",
            "node2: BEFORE PROMOTE node2",
            "node2 leads",
            "node2: AFTER PROMOTE node2");
  }

  @Test
  void aSurvivorHearsOfTheDeadDcBeforeItIsPromoted(TestCluster cluster) {
    assertThat(cluster.node("node2").status().dc().node()).isEqualTo("node1");
    cluster.crash("node1");
    cluster.await(() -> calls.contains("node2 leads"));
    assertThat(calls)
        .startsWith(
            "node2: AFTER DEMOTE node1",
            "node2: AFTER STOP node1",
            "node2: BEFORE PROMOTE node2",
            "node2 leads");
  }

  @Test
  void aNewInstanceLearnsWhichOneIsPromoted(TestCluster cluster) {
    cluster.node("node2").leave();
    cluster.restart("node2");
    cluster.advance(REST);
    assertThat(calls)
        .containsSubsequence(
            "node1: BEFORE START node2",
            "node2 starts",
            "node2: AFTER START node1",
            "node2: AFTER PROMOTE node1");
  }

  @Test
  @Tag("slow")
  void anOperationWaitsForASlowReceiverUntilItsTimeout(TestCluster cluster) {
    listening = () -> new CompletableFuture<>().get();
    cluster.node("node1").release("store");
    cluster.advance(REST);
    assertThat(calls)
        .containsExactlyInAnyOrder("node1: BEFORE DEMOTE node1", "node2: BEFORE DEMOTE node1");
    listening = () -> "done";
    cluster.await(() -> calls.contains("node2 leads"));
    assertThat(cluster.node("node1").status().failures()).isEmpty();
  }
}
