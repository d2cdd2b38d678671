package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.engine.JobMachine;
import io.pacekeeper.jobs.status.JobStatus;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A run and its permission. The job's own permission already ends when its stop begins to wait. */
final class RunActivation implements JobRun, Activation {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  private final Activation job;
  private final JobHost host;
  private final JobStatus.Run run;
  private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
  private final Cancellations cancellations;
  final @Nullable RunTransaction transaction;
  private final Runnable onDueTimeRead;
  private volatile boolean dueTimeWasRead;
  private volatile boolean revoked;
  private volatile boolean knowsOfItsEnd;
  private volatile boolean toldInAStop;
  private volatile boolean timedOut;
  private volatile boolean endedEarly;
  private volatile long interruptedNanos;

  /**
   * Creates the activation of one run.
   *
   * @param onDueTimeRead is called when the application first reads the due time
   */
  RunActivation(Activation job, JobStatus.Run run, boolean exactlyOnce, Runnable onDueTimeRead) {
    this.onDueTimeRead = onDueTimeRead;
    this.transaction = exactlyOnce ? new RunTransaction(job, run.dueTime()) : null;
    this.job = job;
    this.host = JobHost.of(job);
    this.run = run;
    this.cancellations = new Cancellations(job);
  }

  /** Ends the permission, and cancels the work. */
  void cancel(boolean forItsTimeout) {
    timedOut = forItsTimeout;
    interruptedNanos = timer().nanoTime();
    noteStop();
    revoke();
    cancellations.cancel();
    if (transaction != null) {
      transaction.interrupted();
    }
  }

  @Override
  public Registration onCancel(Cancellation action) {
    Objects.requireNonNull(action, "action");
    return cancellations.add(() -> {
      try {
        if (transaction != null) {
          transaction.beforeOwnCancel();
        }
      } finally {
        action.cancel();
      }
    });
  }

  Registration watchStatements(Cancellation cancel, Cancellation abort) {
    return new StatementWatch(this, cancellations, cancel, abort);
  }

  /** Ends the permission. The actions run on another thread. */
  void revoke() {
    revoked = true;
    if (!actions.isEmpty()) {
      var _ = ActivationTimer.ofNode(job).schedule(Duration.ZERO, withLogContext(this::runActions));
    }
  }

  private void runActions() {
    for (Runnable action = actions.poll(); action != null; action = actions.poll()) {
      try {
        action.run();
      } catch (RuntimeException e) {
        LOG.warn("job={} an onRevoked action failed", resource(), e);
      }
    }
  }

  @Override
  public void onRevoked(Runnable action) {
    actions.add(action);
    if (revoked) {
      runActions();
    }
  }

  @Override
  public boolean isValid() {
    return !remaining().isZero();
  }

  @Override
  public void requireValid() {
    if (!isValid()) {
      throw new ActivationEndedException(
          resource(),
          fencingToken(),
          revoked ? "its run has ended or was interrupted" : "the node's lease is ending");
    }
  }

  @Override
  public Duration remaining() {
    Duration left = revoked ? Duration.ZERO : untilForcedStop();
    if (left.isZero()) {
      seesItsEnd();
    }
    return left;
  }

  /**
   * The opposite of {@link #isValid}, without its side effect of recording that the application
   * knows that the run must end. Internal code calls this method instead.
   */
  boolean hasLostPermission() {
    return revoked || untilForcedStop().isZero();
  }

  @Override
  public boolean isAskedToEnd() {
    boolean asked = isToEnd();
    if (asked) {
      seesItsEnd();
    }
    return asked;
  }

  private void seesItsEnd() {
    noteStop();
    knowsOfItsEnd = true;
  }

  /**
   * Records whether the job is stopping at the moment when the run is told to end. {@link
   * #throwIfEndedEarly} cannot rely on asking later, because {@link #isJobStopping} becomes false
   * again if the node renews its lease after all.
   */
  private void noteStop() {
    if (isJobStopping()) {
      toldInAStop = true;
    }
  }

  boolean isToEnd() {
    return isJobStopping() || hasLostPermission();
  }

  private boolean isJobStopping() {
    // In a grace the permission of the job is over, although nobody has asked it to stop.
    boolean asked =
        !job.isValid() && (host.untilGraceInterrupts().isZero() || job.stopTimeLeft().isPresent());
    // Check the lease too: when it ends, the run is interrupted before the job is asked to stop.
    return asked || untilForcedStop().isZero();
  }

  boolean wasInterrupted() {
    return cancellations.isCancelled();
  }

  /** Returns whether the run was interrupted, or has noticed the request to end. */
  boolean wasToldToEnd() {
    return knowsOfItsEnd || hasLostPermission();
  }

  /**
   * Throws if the job's method seems to have returned because the job is stopping, since its work
   * may then be incomplete. Either of two signs is enough:
   *
   * <ul>
   *   <li>The run has seen that it must end, as through {@link #isAskedToEnd}.
   *   <li>The run has returned within 10 s of the stop's interrupt. A run that returns later is
   *       assumed to have ignored the interrupt and finished its work.
   * </ul>
   *
   * <p>The interrupt at the run's own timeout is no such sign, because an application may
   * deliberately work until that timeout and then return.
   */
  void throwIfEndedEarly() {
    boolean obeyedInterrupt =
        wasInterrupted()
            && !timedOut
            && timer().nanoTime() - interruptedNanos <= JobMachine.STOP_MARGIN.toNanos();
    if ((toldInAStop || isJobStopping()) && (knowsOfItsEnd || obeyedInterrupt)) {
      endedEarly = true;
      throw new CancellationException(
          "it returned when it was asked to end, so its work may be incomplete");
    }
  }

  boolean hasEndedEarly() {
    return endedEarly;
  }

  /** Returns whether an exception answers the request to end. Any other is a failure. */
  boolean givesUpWith(Throwable thrown) {
    // Without the store, a run that throws has most likely failed for that.
    return wasToldToEnd()
        || job.untilForcedStop().isZero()
        || (thrown instanceof InterruptedException && isToEnd());
  }

  @Override
  public Instant dueTime() {
    if (!dueTimeWasRead) {
      onDueTimeRead.run();
      dueTimeWasRead = true;
    }
    return due();
  }

  /**
   * Like {@link #dueTime}, for internal callers: it does not record that the job has read the time.
   */
  Instant due() {
    return run.dueTime();
  }

  @Override
  public int attempt() {
    return run.attempt();
  }

  @Override
  public Activation activation() {
    return this;
  }

  @Override
  public String resource() {
    return job.resource();
  }

  @Override
  public int instance() {
    return job.instance();
  }

  @Override
  public OptionalInt declaredInstances() {
    return job.declaredInstances();
  }

  @Override
  public Role role() {
    return job.role();
  }

  @Override
  public String reason() {
    return job.reason();
  }

  @Override
  public long fencingToken() {
    return job.fencingToken();
  }

  @Override
  public boolean runsOnPromises() {
    return job.runsOnPromises();
  }

  @Override
  public Duration untilForcedStop() {
    Duration lease = job.untilForcedStop();
    Duration grace = host.untilGraceInterrupts();
    return grace.compareTo(lease) > 0 ? grace : lease;
  }

  @Override
  public Optional<Duration> longStopTimeout() {
    return job.longStopTimeout();
  }

  @Override
  public Optional<Duration> stopTimeLeft() {
    Optional<Duration> left = job.stopTimeLeft();
    if (left.isPresent()) {
      seesItsEnd();
    }
    return left;
  }

  /**
   * Like {@link #stopTimeLeft}, without its side effect of recording that the application knows
   * that the run must end. Internal code calls this method instead.
   */
  Optional<Duration> untilStopEnds() {
    return job.stopTimeLeft();
  }

  @Override
  public ServiceTimer timer() {
    return job.timer();
  }

  @Override
  public Checkpoints checkpoints() {
    return new RunCheckpoints(job, transaction == null ? null : transaction::connection);
  }

  @Override
  public void complete(Connection connection) {
    if (transaction == null) {
      JobRun.super.complete(connection);
    } else {
      transaction.complete(this, connection);
    }
  }

  @Override
  public Runnable withLogContext(Runnable action) {
    return job.withLogContext(action);
  }

  @Override
  public void promotionScore(int score) {
    job.promotionScore(score);
  }

  @Override
  public void failed(String reason) {
    job.failed(reason);
  }

  @Override
  public void publish(String key, String value) {
    job.publish(key, value);
  }

  @Override
  public void release() {
    job.release();
  }
}
