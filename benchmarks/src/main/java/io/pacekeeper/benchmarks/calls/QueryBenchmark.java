package io.pacekeeper.benchmarks.calls;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ShardOwner;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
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

/** The questions that an application asks for each request. All threads ask the same node. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 3, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 8, time = 250, timeUnit = TimeUnit.MILLISECONDS)
public class QueryBenchmark {
  private static final int SHARDS = 64;

  /** A node with 64 shards, and a service that has published its address. */
  @State(Scope.Benchmark)
  public static class Node {
    private Server server;
    private HaNode node;
    private Activation activation;

    /** Waits until all are active. */
    @Setup
    public void start() throws Exception {
      server = new Server();
      node =
          server.node(
              "node1",
              Resource.whileOpen("ledger", any -> () -> {}).build(),
              Resource.whileOpen("tenants", any -> () -> {}).shards(SHARDS).build());
      Server.await(
          "the services",
          () -> node.isActive("ledger") && node.locateAll("tenants").size() == SHARDS);
      activation = node.activation("ledger").orElseThrow();
      activation.publish("address", "node1:8080");
    }

    /** Fails if the service has ended, as the answers were then the wrong ones to measure. */
    @TearDown
    public void close() throws IOException {
      try (Server closing = server) {
        activation.requireValid();
      }
    }
  }

  /** A latch that leads. */
  @State(Scope.Benchmark)
  public static class Latch {
    private Server server;
    private LeaderLatch latch;

    /** Waits until it leads. */
    @Setup
    public void start() throws Exception {
      server = new Server();
      latch = Server.latch(server.client());
      Server.await("the leadership", latch::hasLeadership);
    }

    /** Ends the server. */
    @TearDown
    public void close() throws IOException {
      server.close();
    }
  }

  /** 16,384 UUIDs, in turn. */
  @State(Scope.Thread)
  public static class Keys {
    private static final int COUNT = 1 << 14;

    private final String[] keys =
        Stream.generate(() -> UUID.randomUUID().toString()).limit(COUNT).toArray(String[]::new);
    private int next;

    /** Returns the next key. */
    public String next() {
      return keys[next++ & (COUNT - 1)];
    }
  }

  /** The least that a check of a lease can cost. */
  @Benchmark
  public long nanoTime() {
    return System.nanoTime();
  }

  /** Reads a flag, and no clock. */
  @Benchmark
  public boolean hasLeadership(Latch state) {
    return state.latch.hasLeadership();
  }

  /** Asks the node by the name of the service. */
  @Benchmark
  public boolean isActive(Node state) {
    return state.node.isActive("ledger");
  }

  /** Asks the activation. */
  @Benchmark
  public void requireValid(Node state) {
    state.activation.requireValid();
  }

  /** Finds the service, which is on the same node. */
  @Benchmark
  public ActiveInstance locate(Node state) {
    return state.node.locate("ledger").orElseThrow();
  }

  /** Finds the owner of a key. */
  @Benchmark
  public ShardOwner ownerOf(Node state, Keys keys) {
    return state.node.ownerOf("tenants", keys.next()).orElseThrow();
  }
}
