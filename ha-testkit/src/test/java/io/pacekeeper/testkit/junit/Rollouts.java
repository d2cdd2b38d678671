package io.pacekeeper.testkit.junit;

import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.function.ObjIntConsumer;

/** Restarts the nodes of a cluster with other releases of an application. */
final class Rollouts {
  private final TestCluster cluster;
  private final ObjIntConsumer<NodeBuilder<?>> application;

  /** Starts all nodes with release 1. */
  Rollouts(TestCluster cluster, ObjIntConsumer<NodeBuilder<?>> application) {
    this.cluster = cluster;
    this.application = application;
    cluster.start(node -> application.accept(node, 1));
    pass(60);
  }

  /** Ends each node in order, and starts it with another release. */
  void roll(int to, String... nodes) {
    for (String node : nodes) {
      cluster.node(node).close();
      pass(5);
      restart(to, node);
      pass(20);
    }
  }

  void restart(int with, String node) {
    cluster.restart(node, builder -> application.accept(builder, with));
  }

  void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }
}
