package io.pacekeeper.cli.demo;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.demo.ActivityLog.Stay;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The cluster of the demonstration: a ZooKeeper server in this process, the nodes' processes, and
 * their activity log. Closing it ends them all and deletes the folder. Any thread may close it, and
 * only the first call has an effect.
 */
final class DemoCluster implements AutoCloseable {
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);
  private static final int LAST_LINES = 12;

  private final DemoOptions options;
  private final Path activityLog;
  private final EmbeddedZooKeeper zooKeeper;
  private final Map<String, NodeProcess> processes = new ConcurrentHashMap<>();
  private final Map<String, List<Long>> deaths = new TreeMap<>();
  private final AtomicBoolean closing = new AtomicBoolean();
  private volatile @Nullable ZooKeeperClusterClient client;

  DemoCluster(DemoOptions options) {
    Path data = options.data();
    this.options = options;
    this.activityLog = options.folder().resolve("activity.log");
    this.zooKeeper =
        new EmbeddedZooKeeper(data == null ? options.folder().resolve("zookeeper") : data);
  }

  /** Starts the server. */
  void open() throws DemoFailure {
    try {
      zooKeeper.start();
    } catch (HaException e) {
      throw new DemoFailure(String.valueOf(e.getMessage()), e);
    }
  }

  String connectString() {
    return zooKeeper.connectString();
  }

  /**
   * Returns the client, and connects it on first use.
   *
   * @throws HaException if no node has joined yet
   */
  ZooKeeperClusterClient client() {
    ZooKeeperClusterClient open = client;
    if (open == null) {
      open = ZooKeeperClusterClient.builder(connectString()).cluster(DemoOptions.CLUSTER).connect();
      client = open;
    }
    return open;
  }

  /** Returns whether the cluster exists yet. */
  boolean isThere() {
    try {
      client();
      return true;
    } catch (HaException e) {
      return false;
    }
  }

  void start(String node) throws DemoFailure {
    try {
      NodeProcess process =
          NodeProcess.start(
              node,
              options.folder(),
              List.of(
                  connectString(),
                  DemoOptions.CLUSTER,
                  activityLog.toString(),
                  Long.toString(options.lease().toMillis())));
      processes.put(node, process);
      if (closing.get()) {
        process.kill();
      }
    } catch (IOException e) {
      throw new DemoFailure("the JVM of " + node + " could not be started", e);
    }
  }

  NodeProcess process(String node) {
    NodeProcess process = processes.get(node);
    if (process == null) {
      throw new IllegalStateException(node + " was never started");
    }
    return process;
  }

  /** Kills a node's JVM, and records the time. */
  void kill(String node) {
    NodeProcess process = process(node);
    deaths.computeIfAbsent(node, n -> new ArrayList<>()).add(process.kill());
  }

  /** Freezes a node's JVM and companion, and records the time. Returns null if it cannot. */
  @Nullable Freeze freeze(String node) {
    Freeze freeze = Freeze.of(process(node).handle());
    if (freeze != null) {
      deaths.computeIfAbsent(node, n -> new ArrayList<>()).add(System.nanoTime());
    }
    return freeze;
  }

  /** Makes the monitor fail on a node, or succeed again. */
  void setBroken(String node, boolean broken) {
    Path file = options.folder().resolve(DemoService.brokenFile(node));
    try {
      if (broken) {
        Files.createFile(file);
      } else {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the periods in which a service was active. */
  List<Stay> stays(String service) {
    try {
      return ActivityLog.stays(ActivityLog.read(activityLog), deaths, service);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the current stay of a service, or null if it is not active. */
  @Nullable Stay stay(String service) {
    return stays(service).stream().filter(stay -> !stay.isOver()).findFirst().orElse(null);
  }

  /** Returns a process that should be running but has ended, or null. */
  @Nullable NodeProcess deadUnasked(List<String> expected) {
    return expected.stream()
        .map(this::process)
        .filter(process -> !process.isAlive())
        .findFirst()
        .orElse(null);
  }

  boolean isClosing() {
    return closing.get();
  }

  /** Returns the end of every node's log. */
  List<String> lastLines() {
    List<String> lines = new ArrayList<>();
    for (NodeProcess process : new TreeMap<>(processes).values()) {
      lines.add("-- last log lines of " + process.node() + ":");
      lines.addAll(process.lastLines(LAST_LINES));
    }
    return lines;
  }

  /** Asks the nodes to leave gracefully, and waits a limited time for them to exit. */
  void leave() throws InterruptedException {
    processes.values().forEach(NodeProcess::terminate);
    long deadline = System.nanoTime() + LEAVE_TIMEOUT.toNanos();
    for (NodeProcess process : processes.values()) {
      process.awaitExit(Duration.ofNanos(deadline - System.nanoTime()));
    }
  }

  @Override
  public void close() {
    if (!closing.compareAndSet(false, true)) {
      return;
    }
    processes.values().forEach(NodeProcess::killWithCompanion);
    try {
      for (NodeProcess process : processes.values()) {
        process.awaitExit(KILL_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    ZooKeeperClusterClient open = client;
    if (open != null) {
      open.close();
    }
    zooKeeper.close();
    TemporaryFolder.delete(options.folder());
  }
}
