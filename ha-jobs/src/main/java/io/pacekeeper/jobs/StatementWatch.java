package io.pacekeeper.jobs;

import io.pacekeeper.api.internal.ActivationTimer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cancels the PostgreSQL statement in which an interrupted run is blocked. JDBC cannot tell whether
 * a connection is executing a statement, so this class looks for the driver's classes in the stack
 * trace of the run's thread. The trace does not show which connection the thread is using, so this
 * class assumes that it is the watched one.
 *
 * <p>Cancelling does not always free the thread: a commit must not be cancelled, and a broken
 * connection cannot deliver the server's answer. So this class closes the connection in two cases:
 *
 * <ul>
 *   <li>The thread is still in the driver after 5 s. The wait is shorter if the job's stop has
 *       little time left.
 *   <li>The lease is ending, whatever the thread is doing. Halting the JVM would end the
 *       transaction anyway.
 * </ul>
 *
 * <p>Otherwise the connection stays open, because a run whose timeout is a budget must still be
 * able to commit. Statements of other JDBC drivers are not detected.
 *
 * <p>See {@code docs/design/jobs.md#interrupting-sql}.
 */
final class StatementWatch implements JobRun.Registration {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  /** The driver's code that talks to the server. */
  private static final String PROTOCOL = "org.postgresql.core.v3.";

  private static final Duration LOOK_EVERY = Duration.ofMillis(100);

  /** A request to cancel can get lost, and the run may go on with another statement. */
  private static final Duration AGAIN = Duration.ofSeconds(1);

  /** Half of what a stop leaves a run after its interrupt. */
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private final RunActivation run;
  private final Thread thread = Thread.currentThread();
  private final JobRun.Cancellation cancel;
  private final JobRun.Cancellation abort;
  private final JobRun.Registration registration;
  private volatile boolean closed;

  // Only one look at a time uses these.
  private long cancelAtNanos;
  private long freeAtNanos;

  /** Watches the calling thread; see {@link CurrentRun#watchStatements}. */
  StatementWatch(
      RunActivation run,
      Cancellations cancellations,
      JobRun.Cancellation cancel,
      JobRun.Cancellation abort) {
    this.run = run;
    this.cancel = cancel;
    this.abort = abort;
    // A transaction that begins after the interrupt gets a moment to clean up.
    Duration delay = cancellations.isCancelled() ? AGAIN : Duration.ZERO;
    // The application's own action could end the statement unseen.
    this.registration = cancellations.addAhead(() -> begin(delay));
  }

  private void begin(Duration delay) {
    freeAtNanos = run.timer().nanoTime();
    cancelAtNanos = freeAtNanos + delay.toNanos();
    look();
  }

  private void look() {
    if (closed) {
      return;
    }
    long now = run.timer().nanoTime();
    boolean inStatement = isInStatement();
    if (now - cancelAtNanos >= 0) {
      cancelAtNanos = now + AGAIN.toNanos();
      if (inStatement) {
        call(cancel);
      }
    }
    // Right before a halt it does not matter which thread waits for the connection.
    boolean forced =
        run.untilForcedStop().isZero()
            && run.untilStopEnds().orElse(Duration.ZERO).compareTo(LONGEST) <= 0;
    if (!inStatement && !forced) {
      freeAtNanos = now;
    } else if (now - freeAtNanos >= patience(forced).toNanos()) {
      freeAtNanos = now;
      call(abort);
    }
    var _ = ActivationTimer.ofNode(run).schedule(LOOK_EVERY, run.withLogContext(this::look));
  }

  /** A wait may take as long as the stop has left, so the run has half of the time to end in. */
  private Duration patience(boolean forced) {
    Optional<Duration> left = run.untilStopEnds();
    Duration patience = left.orElse(forced ? AGAIN : LONGEST);
    if (!forced && patience.compareTo(AGAIN) < 0) {
      // A job that moves may outlast the timeout of its stop, and still commit.
      return AGAIN;
    }
    return patience.compareTo(LONGEST) < 0 ? patience : LONGEST;
  }

  private boolean isInStatement() {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().startsWith(PROTOCOL));
  }

  private void call(JobRun.Cancellation remedy) {
    try {
      remedy.cancel();
    } catch (Exception e) {
      LOG.warn("job={} could not end the statement of its run", run.resource(), e);
    }
  }

  @Override
  public void close() {
    closed = true;
    registration.close();
  }
}
