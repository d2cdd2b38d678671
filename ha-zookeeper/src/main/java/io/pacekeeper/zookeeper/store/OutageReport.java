package io.pacekeeper.zookeeper.store;

import io.pacekeeper.zookeeper.connection.ConnectionTrial.Finding;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why a node has no connection, and logs a warning at once and then at growing intervals.
 * One thread calls {@link #look}; any thread may call the rest.
 */
final class OutageReport {
  private static final long TRY_EVERY_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long MAX_INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();

  private final Supplier<CompletableFuture<Finding>> trials;
  private final Consumer<String> warnings;
  private volatile @Nullable Outage outage;

  private static final class Outage {
    final long sinceNanos;
    long tryAtNanos;
    volatile long warnAtNanos;
    volatile long intervalNanos = TRY_EVERY_NANOS;
    volatile @Nullable String cause;

    Outage(long nanos) {
      sinceNanos = nanos;
      tryAtNanos = nanos;
      warnAtNanos = nanos;
    }
  }

  /**
   * Creates a report.
   *
   * @param trials starts a search for the cause, which must take less than ten seconds
   */
  OutageReport(Supplier<CompletableFuture<Finding>> trials, Consumer<String> warnings) {
    this.trials = trials;
    this.warnings = warnings;
  }

  /** Ends the outage, because the node is connected. */
  void end() {
    outage = null;
  }

  /** Records that the node is still disconnected. Does not block. */
  void look(long nanos) {
    Outage known = outage;
    Outage current = known == null ? new Outage(nanos) : known;
    if (known == null) {
      outage = current;
    }
    if (nanos - current.tryAtNanos >= 0) {
      current.tryAtNanos = nanos + TRY_EVERY_NANOS;
      var _ = trials.get().thenAccept(finding -> found(current, finding, nanos));
    }
  }

  /** Returns the cause that was found last, or null if there is none. */
  @Nullable String cause() {
    Outage current = outage;
    return current == null ? null : current.cause;
  }

  private void found(Outage tried, Finding finding, long nanos) {
    long lasted = nanos - tried.sinceNanos;
    // If a server works, the client is most likely about to connect.
    if (tried != outage || (finding.serving() && lasted == 0)) {
      return;
    }
    tried.cause = finding.text();
    if (nanos - tried.warnAtNanos >= 0) {
      tried.warnAtNanos = nanos + tried.intervalNanos;
      tried.intervalNanos = Math.min(2 * tried.intervalNanos, MAX_INTERVAL_NANOS);
      long seconds = Duration.ofNanos(lasted).toSeconds();
      warnings.accept(finding.text() + (seconds == 0 ? "" : " (for " + seconds + " s now)"));
    }
  }
}
