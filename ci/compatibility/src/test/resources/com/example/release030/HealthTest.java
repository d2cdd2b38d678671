package com.example.release030;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** An application watches the health of its cluster. */
@HaCluster(nodes = 2)
class HealthTest {
  private final Queue<ClusterEvent.OperationFailed> failures = new ConcurrentLinkedQueue<>();

  @Test
  void aServiceThatCannotStartIsMissingAndTriedAgain(TestCluster cluster) {
    cluster.start(node -> node.resource(new Service.Broken()).listener(this::note));
    HaNode node = cluster.node("node1");
    cluster.await(() -> failures.size() >= 2 && node.status().failures().size() == 2);

    ClusterStatus status = node.status();
    assertThat(failures).noneMatch(ClusterEvent.OperationFailed::timedOut);
    assertThat(status.problems()).isNotEmpty();
    assertThat(status.instances()).singleElement().extracting(InstanceCount::missing).isEqualTo(1);

    failures.clear();
    cluster.await(() -> failures.size() > 4);
  }

  @Test
  void aWarningHasAKind(TestCluster cluster) {
    Resource huge =
        Resource.whileOpen("huge", activation -> () -> {}).utilization("memory", 100).build();
    cluster.start(node -> node.capacity("memory", 1).resource(huge));
    cluster.admin().setProperty("placement-strategy", "utilization").apply();
    HaNode node = cluster.node("node1");
    cluster.await(() -> !node.status().warningDetails().isEmpty());

    assertThat(node.status().warningDetails())
        .extracting(Warning::kind)
        .contains(Warning.Kind.CAPACITY);
  }

  private void note(ClusterEvent event) {
    if (event instanceof ClusterEvent.OperationFailed failed) {
      failures.add(failed);
    }
  }
}
