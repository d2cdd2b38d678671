package io.pacekeeper.benchmarks.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Resource;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Saves of a checkpoint, one after another, beside bare writes to ZooKeeper. An activation may save
 * only 100 times in a burst. So a shot saves once in each of 32 shards, and there are 100 shots.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OperationsPerInvocation(CheckpointBenchmark.SHARDS)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(3)
@Warmup(iterations = 70)
@Measurement(iterations = 30)
public class CheckpointBenchmark {
  static final int SHARDS = 32;

  /** A node whose shards have checkpoints. */
  @State(Scope.Thread)
  public static class Node {
    private final List<Checkpoints> shards = new CopyOnWriteArrayList<>();
    private Server server;
    private long offset;

    /** Waits until all shards are active. */
    @Setup
    public void start() throws Exception {
      server = new Server();
      server.node(
          "node1",
          Resource.whileOpen(
                  "readers",
                  activation -> {
                    shards.add(activation.checkpoints());
                    return () -> {};
                  })
              .shards(SHARDS)
              .checkpoints()
              .build());
      Server.await("the shards", () -> shards.size() == SHARDS);
    }

    /** Ends the node. */
    @TearDown
    public void close() throws IOException {
      server.close();
    }
  }

  /** ZooKeeper's own client. */
  @State(Scope.Thread)
  public static class Client {
    private Server server;
    private ZooKeeper client;
    private long offset;

    /** Creates the znode. */
    @Setup
    public void start() throws Exception {
      server = new Server();
      CuratorFramework curator = server.client();
      curator.create().forPath("/offset");
      client = curator.getZookeeperClient().getZooKeeper();
    }

    /** Ends the server. */
    @TearDown
    public void close() throws IOException {
      server.close();
    }
  }

  /** Waits for the confirmation of each save. */
  @Benchmark
  public void save(Node state) {
    for (Checkpoints shard : state.shards) {
      shard.save("offset", Long.toString(state.offset++));
    }
  }

  /** Waits for the confirmation of each write. */
  @Benchmark
  public void setData(Client state) throws Exception {
    for (int i = 0; i < SHARDS; i++) {
      state.client.setData("/offset", Long.toString(state.offset++).getBytes(UTF_8), -1);
    }
  }
}
