package io.pacekeeper.runtime;

import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.engine.FailoverWarmup;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.operation.OperationWarmup;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the failover code several times in memory after a node has joined, so that the JVM has
 * compiled it before the first real failover. Ends after a few seconds.
 */
final class WarmupThread {
  private static final Logger LOG = LoggerFactory.getLogger(WarmupThread.class);
  private static final int TIMES = 15;

  /** The thread begins no further round after this time. */
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private final ControllerOptions options;
  private final ClusterLayer layer;
  private final LogContext log;
  private final Thread thread;
  private volatile boolean closed;

  WarmupThread(String cluster, ControllerOptions options, ClusterLayer layer) {
    this.options = options;
    this.layer = layer;
    this.log = new LogContext(cluster, options.node());
    this.thread = new Thread(this::run, "ha-" + cluster + "-warmup");
    thread.setDaemon(true);
  }

  void begin() {
    try {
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
    long end = System.nanoTime() + LONGEST.toNanos();
    try {
      OperationWarmup.play(log);
      for (int i = 0; i < TIMES; i++) {
        FailoverWarmup.play(options, layer::rehearse, () -> !closed && System.nanoTime() - end < 0);
      }
    } catch (RuntimeException | Error e) {
      LOG.debug("the warm-up of the failover code failed, which has no other consequences", e);
    }
  }
}
