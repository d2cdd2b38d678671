package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;

import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Three nodes with all defaults, for services whose stages complete in the time of the test. It
 * counts the copies of their work by itself, and restarts a halted node as a supervisor would.
 */
final class StageCluster implements AutoCloseable {
  private static final int RESTART_SECONDS = 10;

  final TestCluster cluster = new TestCluster(3, new MemoryWorld(ofSeconds(5), Duration.ZERO));

  /** The first line of the message of each halt. */
  final List<String> halts = new ArrayList<>();

  /** The nodes on which work was begun, in that order. */
  final List<String> attempts = new CopyOnWriteArrayList<>();

  private final Set<Copy> copies = ConcurrentHashMap.newKeySet();
  private final AtomicInteger most = new AtomicInteger();
  private final Map<String, Integer> restartAt = new HashMap<>();
  private int second;
  private boolean storeIsDown;

  /** Work that only one node may do. It ends when it is closed, or with its JVM. */
  final class Copy {
    private final String node = node();

    void close() {
      copies.remove(this);
    }
  }

  private static String node() {
    return Objects.requireNonNull(TurnThreads.current()).node();
  }

  /** Starts the nodes, and returns the node of the first attempt. */
  String start(Consumer<NodeBuilder<?>> application) {
    cluster.start(application);
    cluster.await(() -> !attempts.isEmpty());
    return attempts.get(0);
  }

  /** Notes an attempt of the calling node, and returns whether it is the first of all. */
  boolean attempt() {
    attempts.add(node());
    return attempts.size() == 1;
  }

  Copy open() {
    Copy copy = new Copy();
    copies.add(copy);
    most.accumulateAndGet(copies.size(), Math::max);
    return copy;
  }

  int copies() {
    return copies.size();
  }

  int mostCopies() {
    return most.get();
  }

  void pass(int seconds) {
    for (int end = second + seconds; second < end; second++) {
      try {
        cluster.advance(ofSeconds(1));
      } catch (AssertionError failure) {
        halted(failure);
      }
      for (String node : List.copyOf(restartAt.keySet())) {
        if (!storeIsDown && restartAt.getOrDefault(node, 0) <= second) {
          restartAt.remove(node);
          cluster.restart(node);
        }
      }
    }
  }

  private void halted(AssertionError failure) {
    String line = String.valueOf(failure.getMessage()).lines().findFirst().orElseThrow();
    if (!line.contains("would have halted")) {
      throw failure;
    }
    String node = line.substring(0, line.indexOf(' '));
    halts.add(line);
    copies.removeIf(copy -> copy.node.equals(node));
    restartAt.put(node, second + RESTART_SECONDS);
  }

  /** Cuts all nodes off from the store for this long. */
  void outage(int seconds) {
    storeIsDown = true;
    cluster.nodes().forEach(cluster::cutOffFromStore);
    pass(seconds);
    storeIsDown = false;
    cluster.nodes().stream()
        .filter(node -> !restartAt.containsKey(node))
        .forEach(cluster::reconnect);
  }

  void standby(String node) {
    var _ = cluster.admin().standby(node).applyAsync();
  }

  /** Lets a node leave, as at SIGTERM, and passes time until it has left or was halted. */
  void leave(String node) {
    try {
      cluster.node(node).close();
    } catch (AssertionError failure) {
      halted(failure);
    }
  }

  /** Kills the nodes, because some tests end with a stage that would halt a leaving node. */
  @Override
  public void close() {
    for (String node : cluster.nodes()) {
      if (!attempts.isEmpty() && ((TestNode) cluster.node(node)).currentMembership() != null) {
        cluster.crash(node);
      }
    }
    cluster.close();
  }
}
