package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A cluster with one monitored service, whose calls a test can let fail, hang or take time. */
final class SickCluster implements AutoCloseable {
  static final String ID = "ledger";

  /** Calls such as {@code monitor node1} that throw. */
  final Set<String> failing = ConcurrentHashMap.newKeySet();

  /** Calls that hang until {@link #unlock}, and ignore their interrupts. */
  final Set<String> hanging = ConcurrentHashMap.newKeySet();

  /** Every call but those of the monitor. */
  final List<String> calls = Collections.synchronizedList(new ArrayList<>());

  final AtomicInteger hung = new AtomicInteger();
  final TestCluster cluster;
  volatile Duration stopTime = Duration.ZERO;

  private final Map<String, Activation> activations = new ConcurrentHashMap<>();
  private volatile CompletableFuture<Void> unlocked = new CompletableFuture<>();

  SickCluster(int nodes, UnaryOperator<Resource.Builder> options, Resource... others) {
    this(nodes, OnFail.RESTART, options, others);
  }

  SickCluster(
      int nodes, OnFail ofMonitor, UnaryOperator<Resource.Builder> options, Resource... others) {
    cluster = TestCluster.inMemory(nodes);
    Iterator<String> names = cluster.nodes().iterator();
    cluster.start(builder -> {
      String node = names.next();
      Resource.Builder service = Resource.of(ID, () -> new Agent(node));
      builder.resource(
          options.apply(service.monitor(ofSeconds(5), ofSeconds(20), ofMonitor)).build());
      Stream.of(others).forEach(builder::resource);
    });
    pass(90);
    calls.clear();
  }

  private final class Agent implements ResourceAgent {
    private final String node;
    private volatile ServiceTimer timer;

    Agent(String node) {
      this.node = node;
    }

    @Override
    public void start(Activation activation) {
      timer = activation.timer();
      activations.put(node, activation);
      change("start");
    }

    @Override
    public void stop() throws InterruptedException {
      change("stop");
      if (!stopTime.isZero()) {
        timer.await(new CompletableFuture<>(), stopTime);
      }
    }

    @Override
    public void promote(Activation activation) {
      change("promote");
    }

    @Override
    public void demote() {
      change("demote");
    }

    @Override
    public boolean monitor() {
      suffer("monitor " + node);
      return true;
    }

    private void change(String operation) {
      calls.add(operation + " " + node);
      suffer(operation + " " + node);
    }

    private void suffer(String call) {
      if (failing.contains(call)) {
        throw new IllegalStateException("the disk is full");
      } else if (hanging.contains(call)) {
        hung.incrementAndGet();
        CompletableFuture<Void> end = unlocked;
        // The test kit interrupts the threads of a halted node without end.
        for (int interrupts = 0; interrupts < 10 && !end.isDone(); ) {
          try {
            timer.await(end, Duration.ofDays(9));
          } catch (InterruptedException ignored) {
            interrupts++;
          }
        }
        hung.decrementAndGet();
      }
    }
  }

  void pass(int seconds) {
    cluster.advance(ofSeconds(seconds));
  }

  /** Lets the service report a failure, and waits for less than the shortest pause of a retry. */
  void fail(String node) {
    activations.get(node).failed("it broke");
    cluster.advance(Duration.ofMillis(900));
  }

  void unlock() {
    hanging.clear();
    unlocked.complete(null);
    unlocked = new CompletableFuture<>();
  }

  List<String> activeOn() {
    return cluster.activeOn(ID);
  }

  ClusterStatus status() {
    return cluster.node("node1").status();
  }

  @Override
  public void close() {
    failing.clear();
    stopTime = Duration.ZERO;
    unlock();
    cluster.close();
  }
}
