package com.example.release020;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.annotation.Ticket;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** An application's own tests of its services, on the cluster of the testkit. */
@HaCluster(nodes = 2)
class ServicesTest {
  private final Queue<Notification> notifications = new ConcurrentLinkedQueue<>();

  @Test
  void theBasketMovesWithItsStateAndIsFound(TestCluster cluster) {
    cluster.start(node -> node.resource(new Basket()));
    HaNode first = cluster.node(cluster.awaitActive("basket"));
    first.release("basket");
    String second = cluster.awaitMove("basket", first.name());
    cluster.await(() -> first.locate("basket").filter(at -> at.node().equals(second)).isPresent());

    assertThat(first.locate("basket").orElseThrow().published()).containsEntry("moves", "1");
    assertThat(first.isActive("basket")).isFalse();
    assertThat(cluster.node(second).role("basket")).contains(Role.STARTED);
    cluster.assertAtMostOneActive();
  }

  @Test
  void theMetersShowAFailover(TestCluster cluster) {
    cluster.start(node -> node.resource(new Basket()));
    String first = cluster.awaitActive("basket");
    cluster.crash(first);
    HaNode second = cluster.node(cluster.awaitMove("basket", first));

    MeterRegistry registry = new SimpleMeterRegistry();
    try (PacekeeperMetrics metrics = new PacekeeperMetrics(second)) {
      metrics.bindTo(registry);
      assertThat(registry.get("pacekeeper.resource.active").gauge().value()).isEqualTo(1);
    }
    assertThat(second.localStatus().state()).isEqualTo(LocalStatus.State.ONLINE);
  }

  @Test
  void peersAreNotifiedAndTheTillWaitsForItsTicket(TestCluster cluster) {
    cluster.start(node -> node.resource(new Peer()).resource(new Till()));
    cluster.await(() -> cluster.activeOn("peer").size() == 2 && !notifications.isEmpty());
    cluster.advance(Durations.parse("10s"));

    assertThat(cluster.activeOn("till")).isEmpty();
  }

  /** Has nothing to open or close. */
  public static class Idle {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @HaResource("till")
  @Ticket("site")
  public static class Till extends Idle {}

  @HaResource("peer")
  @Clone
  public class Peer extends Idle {
    @Notify
    public void changed(Notification notification) {
      notifications.add(notification);
    }
  }
}
