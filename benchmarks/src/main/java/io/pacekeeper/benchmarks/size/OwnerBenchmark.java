package io.pacekeeper.benchmarks.size;

import io.pacekeeper.benchmarks.calls.QueryBenchmark.Keys;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ServiceLocator;
import io.pacekeeper.runtime.operation.ActiveResources;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** How long it takes to find the owner of a key in a large cluster. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
public class OwnerBenchmark {
  /** The locator of a node, with generated reports of 10,000 shards on 50 nodes. */
  @State(Scope.Benchmark)
  public static class Large {
    private static final int SHARDS = 10_000;
    private static final int NODES = 50;

    private final ServiceLocator locator =
        new ServiceLocator(
            "gateway", new ActiveResources(() -> {}), Duration.ZERO, Clock.system()::nanoTime);
    private final Map<String, ReportDocument> reports = new HashMap<>();
    private final Map<String, MemberDocument> members = new HashMap<>();

    /** Deals the shards out. */
    @Setup
    public void report() {
      for (int n = 0; n < NODES; n++) {
        String node = MeasuredCluster.node(n);
        TreeMap<String, ResourceState> states = new TreeMap<>();
        for (int shard = n; shard < SHARDS; shard += NODES) {
          states.put(
              "tenants:" + shard, new ResourceState(ResourceState.Phase.STARTED, 1, 0, null));
        }
        reports.put(node, new ReportDocument(node, OrderNumber.NONE, false, states));
        members.put(
            node,
            new MemberDocument(
                node, node, n, "0", Instant.EPOCH, new TreeSet<>(), new TreeMap<>()));
      }
      change();
    }

    private void change() {
      long until = System.nanoTime() + Duration.ofHours(1).toNanos();
      Map<String, ResourceKind> kinds =
          Map.of("tenants", new ResourceKind(true, false, SHARDS, false));
      locator.update(
          new Effect.Located(
              List.of(), reports, Map.of(), true, until, new HashMap<>(members), kinds));
    }
  }

  /** Asks while nothing changes. */
  @Benchmark
  public String of10000Shards(Large cluster, Keys keys) {
    return cluster.locator.ownerOf("tenants", keys.next()).orElseThrow().node();
  }

  /** Asks first after a change, and so builds the table. */
  @Benchmark
  public String of10000ShardsAfterAChange(Large cluster, Keys keys) {
    cluster.change();
    return of10000Shards(cluster, keys);
  }
}
