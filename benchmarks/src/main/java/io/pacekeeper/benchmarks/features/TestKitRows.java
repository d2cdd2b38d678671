package io.pacekeeper.benchmarks.features;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.api.Role;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The steps of a test with three nodes in memory. Each ends when everything is active. */
record TestKitRows(Workload workload) {
  void measure(Rows rows) {
    AtomicReference<TestCluster> newest = new AtomicReference<>();
    Supplier<TestCluster> cluster = () -> requireNonNull(newest.get());
    Consumer<NodeBuilder<?>> application = node -> workload.resources.forEach(node::resource);
    Rows.Action start =
        () -> {
          newest.set(TestCluster.inMemory(3));
          cluster.get().start(application);
          awaitAll(cluster.get(), 3);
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
          awaitAll(cluster.get(), 2);
        },
        close);
    rows.changes(
        "test kit: rollout",
        start,
        () -> {
          cluster.get().rollOut(application);
          awaitAll(cluster.get(), 3);
        },
        close);
  }

  /** Waits for each service, job, shard and primary, and for a replica on each live node. */
  private void awaitAll(TestCluster cluster, int liveNodes) {
    List<String> names = new ArrayList<>();
    workload.resources.forEach(one -> names.add(one.id()));
    for (String shards : workload.shards) {
      IntStream.range(0, workload.size).forEach(i -> names.add(shards + ":" + i));
    }
    List<BooleanSupplier> conditions = new ArrayList<>();
    names.forEach(name -> conditions.add(() -> !cluster.activeOn(name).isEmpty()));
    for (String id : workload.primaries) {
      conditions.add(() -> cluster.activeOn(id).size() == liveNodes && hasPrimary(cluster, id));
    }
    // The test kit checks a condition after each event, so one for everything would take most of
    // the time. The loop catches a resource that has stopped during the wait for another.
    while (!conditions.stream().allMatch(BooleanSupplier::getAsBoolean)) {
      conditions.forEach(cluster::await);
    }
  }

  private static boolean hasPrimary(TestCluster cluster, String id) {
    return cluster.activeOn(id).stream()
        .anyMatch(node -> cluster.node(node).role(id).equals(Optional.of(Role.PROMOTED)));
  }
}
