package io.pacekeeper.runtime.event;

import io.pacekeeper.api.AlertScript;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.runtime.log.SafeLog;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs alert programs on its own threads. A program that exceeds its timeout is killed. If too many
 * alerts wait, the oldest are dropped.
 */
public final class AlertRunner implements ClusterListener, AutoCloseable {
  private static final SafeLog LOG = new SafeLog(AlertRunner.class);

  /** The default number of programs that run at the same time. */
  public static final int DEFAULT_THREADS = 4;

  /** The length of the queue. */
  static final int CAPACITY = 200;

  private static final long KEEP_IDLE_SECONDS = 5;

  /** How long {@link #close} waits for running programs. */
  private static final long TIMEOUT_MILLIS = 2_000;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS", Locale.ROOT).withZone(ZoneId.systemDefault());

  private final String cluster;
  private final String node;
  private final String version;
  private final List<AlertScript> scripts;
  private final InstantSource clock;
  private final AlertMessage.Maker maker = new AlertMessage.Maker();
  private final AtomicLong sequence = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();
  private final ThreadPoolExecutor executor;

  /**
   * Creates a runner.
   *
   * @param version the version of Pacekeeper, for the programs
   * @param threads how many programs run at the same time
   */
  public AlertRunner(
      String cluster,
      String node,
      String version,
      InstantSource clock,
      Collection<AlertScript> scripts,
      int threads) {
    this.cluster = cluster;
    this.node = node;
    this.version = version;
    this.scripts = List.copyOf(scripts);
    this.clock = clock;
    this.executor =
        new ThreadPoolExecutor(
            threads,
            threads,
            KEEP_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(CAPACITY),
            Thread.ofPlatform().name("ha-" + cluster + "-alert-", 1).daemon().factory(),
            this::makeRoom);
    executor.allowCoreThreadTimeOut(true);
  }

  /** Queues the alerts for an event. Never blocks. */
  @Override
  public void on(ClusterEvent event) {
    for (AlertMessage alert : maker.alerts(event)) {
      Instant at = clock.instant();
      for (AlertScript script : scripts) {
        if (script.kinds().contains(alert.kind())) {
          long number = sequence.incrementAndGet();
          executor.execute(() -> run(script, alert, number, at));
        }
      }
    }
  }

  private void makeRoom(Runnable task, ThreadPoolExecutor executor) {
    if (executor.isShutdown()) {
      return;
    }
    if (executor.getQueue().poll() != null) {
      dropped.incrementAndGet();
    }
    executor.execute(task);
  }

  private void run(AlertScript script, AlertMessage alert, long number, Instant at) {
    long count = dropped.getAndSet(0);
    if (count > 0) {
      LOG.warn(
          "cluster={} dropped {} alerts because the alert programs are too slow", cluster, count);
    }
    try {
      ProgramExecution execution =
          ProgramExecution.of(program(script, alert, number, at), "", script.timeout());
      if (execution.timedOut()) {
        LOG.warn(
            "cluster={} killed the alert program {} after {} ms",
            cluster,
            script,
            script.timeout().toMillis());
      } else if (execution.status() != 0) {
        LOG.warn(
            "cluster={} the alert program {} failed with exit status {}",
            cluster,
            script,
            execution.status());
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "cluster={} the alert program {} cannot be started: {}", cluster, script, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private ProcessBuilder program(AlertScript script, AlertMessage alert, long number, Instant at) {
    Map<String, String> environment = new HashMap<>(script.environment());
    environment.putAll(alert.variables());
    environment.put("CRM_alert_version", version);
    environment.put("CRM_alert_recipient", script.recipient());
    environment.put("CRM_alert_node_sequence", Long.toString(number));
    environment.put("CRM_alert_timestamp", TIME.format(at));
    environment.put("CRM_alert_timestamp_epoch", Long.toString(at.getEpochSecond()));
    environment.put(
        "CRM_alert_timestamp_usec", Integer.toString(at.get(ChronoField.MICRO_OF_SECOND)));
    environment.put("PACEKEEPER_cluster", cluster);
    environment.put("PACEKEEPER_node", node);
    // No pipes: what the program leaves in the background may print after its end.
    return ProgramExecution.builder(script.command(), environment)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD);
  }

  /** Accepts no more events, and waits up to two seconds for running programs. */
  @Override
  public void close() {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        LOG.warn(
            "cluster={} {} has left the cluster while alert programs are still running",
            cluster,
            node);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
