package io.pacekeeper.benchmarks.size;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ServiceLocator;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** How long it takes to find the owner of a key. The keys are 16,384 UUIDs, in turn. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
public class OwnerBenchmark {
  private static final int KEYS = 1 << 14;

  private final String[] keys =
      Stream.generate(() -> UUID.randomUUID().toString()).limit(KEYS).toArray(String[]::new);
  private int next;

  /** A real node with 64 shards. */
  @State(Scope.Benchmark)
  public static class Small {
    private Path folder;
    private HaNode node;

    /** Waits until all shards are active. The benchmark fails if one is not. */
    @Setup
    public void start() throws IOException, InterruptedException {
      folder = Files.createTempDirectory("pacekeeper-owners");
      node =
          ZooKeeperNode.standalone(folder)
              .warmup(false)
              .resource(Resource.whileOpen("tenants", shard -> () -> {}).shards(64).build())
              .join();
      for (int tries = 0; tries < 300 && node.locateAll("tenants").size() < 64; tries++) {
        Thread.sleep(100);
      }
    }

    /** Ends the node. */
    @TearDown
    public void close() throws IOException {
      node.close();
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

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

  /** Asks a node, as an application does. */
  @Benchmark
  public String of64Shards(Small cluster) {
    return cluster.node.ownerOf("tenants", key()).orElseThrow().node();
  }

  /** Asks while nothing changes. */
  @Benchmark
  public String of10000Shards(Large cluster) {
    return cluster.locator.ownerOf("tenants", key()).orElseThrow().node();
  }

  /** Asks first after a change, and so builds the table. */
  @Benchmark
  public String of10000ShardsAfterAChange(Large cluster) {
    cluster.change();
    return of10000Shards(cluster);
  }

  private String key() {
    return keys[next++ & (KEYS - 1)];
  }
}
