package io.pacekeeper.runtime;

import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.engine.FailoverWarmup;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.operation.OperationWarmup;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Runs the failover code several times in memory after a node has joined, so that the JVM has
 * compiled it before the first real failover. Ends after a few seconds.
 */
final class WarmupThread {
  private static final BackgroundLog LOG = new BackgroundLog(WarmupThread.class);
  private static final String PROPERTY = "pacekeeper.warmup";
  private static final int TIMES = 15;

  /** The rounds of all nodes of this JVM, which share its compiled code. */
  private static final AtomicInteger ROUNDS = new AtomicInteger();

  /** The thread begins no further round after this time. */
  private static final Duration MAX_DURATION = Duration.ofSeconds(5);

  private final ControllerOptions options;
  private final ClusterLayer layer;
  private final LogContext log;
  private volatile boolean closed;

  WarmupThread(String cluster, ControllerOptions options, ClusterLayer layer) {
    this.options = options;
    this.layer = layer;
    this.log = new LogContext(cluster, options.node());
  }

  static boolean isOnByDefault() {
    String value = System.getProperty(PROPERTY, "true");
    if (!value.equals("true") && !value.equals("false")) {
      throw new IllegalArgumentException(
          "the system property %s must be true or false, not '%s'".formatted(PROPERTY, value));
    }
    return value.equals("true");
  }

  void begin() {
    try {
      Thread thread = new Thread(this::run, "ha-" + log.cluster() + "-warmup");
      thread.setDaemon(true);
      thread.start();
    } catch (OutOfMemoryError e) {
      LOG.warn("the failover code could not be warmed up; the first failover will be slower", e);
    }
  }

  /** Ends the thread soon. */
  void end() {
    closed = true;
  }

  private void run() {
    long end = System.nanoTime() + MAX_DURATION.toNanos();
    try {
      BooleanSupplier goesOn = () -> !closed && System.nanoTime() - end < 0;
      while (goesOn.getAsBoolean() && ROUNDS.getAndIncrement() < TIMES) {
        OperationWarmup.play(log);
        FailoverWarmup.play(options, layer::rehearse, goesOn);
      }
    } catch (RuntimeException | Error e) {
      LOG.debug("the warm-up of the failover code failed, which has no other consequences", e);
    }
  }
}
