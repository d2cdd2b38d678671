package io.pacekeeper.runtime;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.engine.FailoverWarmup;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates failovers in memory after a node has joined, so that the JVM has loaded and compiled
 * that code before the first real failover. The number of repetitions grows with the cluster: one
 * for every seven services or shards. With hundreds of services, the warm-up and the JIT
 * compilation cost up to 20 s of CPU time, and fill the young generation of the heap.
 */
final class WarmupThread {
  private static final BackgroundLog LOG = new BackgroundLog(WarmupThread.class);
  private static final String PROPERTY = "pacekeeper.warmup";
  private static final int MAX_ROUNDS = 15;
  private static final int INSTANCES_PER_ROUND = 7;

  /** The rounds of all nodes of this JVM, which share its compiled code. */
  private static final AtomicInteger ROUNDS = new AtomicInteger();

  /** The thread works at least so long between two pauses. */
  private static final long SLICE = Duration.ofMillis(2).toNanos();

  private final ControllerOptions options;
  private final ClusterLayer layer;
  private final String cluster;
  private volatile boolean closed;
  private volatile boolean alone;
  private volatile @Nullable Thread running;
  private volatile WarmupPace pace = new WarmupPace(System.nanoTime());
  private long worksSinceNanos;

  WarmupThread(String cluster, ControllerOptions options, ClusterLayer layer) {
    this.options = options;
    this.layer = layer;
    this.cluster = cluster;
  }

  static boolean isOnByDefault() {
    String value = System.getProperty(PROPERTY, "true");
    // Accept Spring's spellings of a boolean, because the starter has a property of this name.
    return switch (value.strip().toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes", "1", "" -> true;
      case "false", "off", "no", "0" -> false;
      default ->
          throw new IllegalArgumentException(
              "the system property %s must be true or false, not '%s'".formatted(PROPERTY, value));
    };
  }

  /**
   * Returns how many rounds pay off. The first one loads the classes. Further ones get the code
   * compiled, which costs much memory and only helps with many instances. A node without resources
   * is likely to get many later.
   */
  static int rounds(Collection<ResourceDefinition> resources) {
    long instances =
        resources.stream()
            .map(ResourceDefinition::cloning)
            .mapToLong(clone -> clone == null ? 1 : Math.max(1, clone.max()))
            .sum();
    return instances == 0
        ? MAX_ROUNDS
        : (int) Math.min(MAX_ROUNDS, 1 + (instances - 1) / INSTANCES_PER_ROUND);
  }

  void begin() {
    pace = new WarmupPace(System.nanoTime());
    try {
      Thread thread =
          Thread.ofPlatform().name("ha-" + cluster + "-warmup").daemon().unstarted(this::run);
      running = thread;
      thread.start();
    } catch (OutOfMemoryError e) {
      LOG.warn("the failover code could not be warmed up; the first failover will be slower", e);
    }
  }

  /** Makes the thread pause, because something has changed in the cluster with these members. */
  void giveWay(Set<String> members) {
    alone = members.size() <= (members.contains(options.node()) ? 1 : 0);
    pace.disturb(System.nanoTime());
  }

  /** Ends the thread soon. */
  void end() {
    closed = true;
    LockSupport.unpark(running);
  }

  private void run() {
    try {
      // The first round loads the classes. It cannot wait if there is a node that could die.
      if (!alone && ROUNDS.compareAndSet(0, 1)) {
        play(this::isWanted);
      }
      worksSinceNanos = System.nanoTime() - SLICE;
      int rounds = rounds(options.resources());
      while (ROUNDS.get() < rounds && goesOn()) {
        ROUNDS.incrementAndGet();
        play(this::goesOn);
      }
    } catch (RuntimeException | Error e) {
      LOG.debug("the warm-up of the failover code failed, which has no other consequences", e);
    }
  }

  private void play(BooleanSupplier goesOn) {
    FailoverWarmup.play(options, layer::rehearse, goesOn, IllegalTransitions::log);
  }

  /** Pauses if that is due, and returns whether to go on. */
  private boolean goesOn() {
    if (System.nanoTime() - worksSinceNanos >= SLICE) {
      pace.worked(worksSinceNanos, System.nanoTime());
      while (isWanted() && pace.pauseNanos(System.nanoTime()) > 0) {
        LockSupport.parkNanos(this, pace.pauseNanos(System.nanoTime()));
      }
      worksSinceNanos = System.nanoTime();
    }
    return isWanted();
  }

  private boolean isWanted() {
    return !closed && !Thread.currentThread().isInterrupted() && !pace.isOver(System.nanoTime());
  }
}
