package io.pacekeeper.benchmarks.features;

import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The steps of a test with three nodes in memory. Each ends when everything is active. */
record TestKitRows(Workload workload) {
  void measure(Rows rows) {
    AtomicReference<TestCluster> cluster = new AtomicReference<>();
    Consumer<NodeBuilder<?>> application = node -> workload.resources.forEach(node::resource);
    Rows.Action start =
        () -> {
          cluster.set(TestCluster.inMemory(Workload.NODES.size()));
          cluster.get().start(application);
          awaitAll(cluster.get());
        };
    Rows.Action close = () -> cluster.get().close();
    rows.changes("test kit: start", () -> {}, start, close);
    rows.changes(
        "test kit: crash",
        start,
        () -> {
          String service = workload.plain.get(0);
          String node = cluster.get().awaitActive(service);
          cluster.get().crash(node);
          cluster.get().awaitMove(service, node);
          awaitAll(cluster.get());
        },
        close);
    rows.changes(
        "test kit: rollout",
        start,
        () -> {
          cluster.get().rollOut(application);
          awaitAll(cluster.get());
        },
        close);
  }

  private void awaitAll(TestCluster cluster) {
    workload.primaries.forEach(cluster::awaitPrimary);
    workload.resources.forEach(one -> cluster.await(() -> !cluster.activeOn(one.id()).isEmpty()));
  }
}
