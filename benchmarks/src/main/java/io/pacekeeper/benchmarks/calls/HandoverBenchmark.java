package io.pacekeeper.benchmarks.calls;

import static com.google.common.base.Preconditions.checkState;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** The time from one node giving up a service until the other has it. Both keep their sessions. */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(3)
@Warmup(iterations = 30)
@Measurement(iterations = 30)
public class HandoverBenchmark {
  /** Lets the writes that follow a handover end before the next one. */
  private static final long REST_MILLIS = 100;

  /** Two nodes with one service. */
  @State(Scope.Thread)
  public static class Nodes {
    private Server server;
    private HaNode leader;
    private HaNode follower;

    /** The service starts on the first node. */
    @Setup
    public void start() throws Exception {
      server = new Server();
      leader = server.node("node1", Resource.whileOpen("ledger", any -> () -> {}).build());
      Server.await("the service", () -> leader.isActive("ledger"));
      follower = server.node("node2", Resource.whileOpen("ledger", any -> () -> {}).build());
    }

    /** Swaps the parts. */
    @TearDown(Level.Iteration)
    public void swap() {
      HaNode former = leader;
      leader = follower;
      follower = former;
    }

    /** Rests. */
    @Setup(Level.Iteration)
    public void rest() throws InterruptedException {
      Thread.sleep(REST_MILLIS);
    }

    /** Ends the nodes. */
    @TearDown
    public void close() throws IOException {
      server.close();
    }
  }

  /** Two clients with a latch each. */
  @State(Scope.Thread)
  public static class Latches {
    private Server server;
    private List<CuratorFramework> clients;
    private LeaderLatch leader;
    private LeaderLatch follower;
    private int turn;

    /** The first client leads. */
    @Setup
    public void start() throws Exception {
      server = new Server();
      clients = List.of(server.client(), server.client());
      follower = Server.latch(clients.get(0));
    }

    /** A latch works only once, so the client that does not lead gets a new one. */
    @Setup(Level.Iteration)
    public void queue() throws Exception {
      leader = follower;
      follower = Server.latch(clients.get(++turn % 2));
      Thread.sleep(REST_MILLIS);
    }

    /** Ends the server. */
    @TearDown
    public void close() throws IOException {
      server.close();
    }
  }

  /** Includes the stop and the start, which do nothing. */
  @Benchmark
  public void release(Nodes state) throws InterruptedException {
    state.leader.release("ledger");
    checkState(state.follower.awaitActive("ledger", Duration.ofSeconds(Server.TIMEOUT_SECONDS)));
  }

  /** Does not wait for the work of the former leader to end. */
  @Benchmark
  public void closeLatch(Latches state) throws IOException, InterruptedException {
    state.leader.close();
    checkState(state.follower.await(Server.TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }
}
