package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.engine.InterruptCause;
import io.pacekeeper.jobs.engine.JobRules;
import io.pacekeeper.jobs.status.JobStatus;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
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
  private final boolean timeoutIsABudget;
  private final CompletableFuture<Boolean> revoked = new CompletableFuture<>();
  private volatile boolean dueTimeWasRead;
  private volatile boolean knowsOfItsEnd;
  private volatile boolean toldInAStop;
  private volatile @Nullable InterruptCause interrupt;

  /**
   * Creates the activation of one run.
   *
   * @param onDueTimeRead is called when the application first reads the due time
   */
  RunActivation(Activation job, JobStatus.Run run, JobRules rules, Runnable onDueTimeRead) {
    this.timeoutIsABudget = rules.timeoutIsABudget();
    this.onDueTimeRead = onDueTimeRead;
    this.transaction = rules.exactlyOnce() ? new RunTransaction(job, run.dueTime()) : null;
    this.job = job;
    this.host = JobHost.of(job);
    this.run = run;
    this.cancellations = new Cancellations(job);
  }

  /**
   * Ends the permission, cancels the work, and interrupts the run's thread. Does not block.
   *
   * @param task the task that calls the job's method
   */
  void interrupt(InterruptCause cause, Future<?> task) {
    Runnable tellTheRun =
        () -> {
          interrupt = cause;
          revoke();
          cancellations.cancel();
          task.cancel(true);
        };
    if (transaction == null) {
      tellTheRun.run();
    } else {
      transaction.abortAndThen(tellTheRun);
    }
  }

  @Override
  public Registration onCancel(Cancellation action) {
    return cancellations.add(action);
  }

  Registration watchStatements(Cancellation cancel, Cancellation abort) {
    return new StatementWatch(this, cancellations, cancel, abort);
  }

  /** Ends the permission. The actions run on another thread. */
  void revoke() {
    revoked.complete(true);
    if (!actions.isEmpty()) {
      var _ = ActivationTimer.ofNode(job).schedule(Duration.ZERO, withLogContext(this::runActions));
    }
  }

  /** Waits until the run has been interrupted or has ended, and so can commit nothing more. */
  void awaitRevocation(Duration timeout) {
    try {
      timer().await(revoked, timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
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
    if (revoked.isDone()) {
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
          revoked.isDone() ? "its run has ended or was interrupted" : "the node's lease is ending");
    }
  }

  @Override
  public Duration remaining() {
    Duration left = revoked.isDone() ? Duration.ZERO : untilForcedStop();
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
    return revoked.isDone() || untilForcedStop().isZero();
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
   * #throwIfCutShort} cannot rely on asking later, because {@link #isJobStopping} becomes false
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
    return interrupt != null;
  }

  /** Returns whether the run was interrupted, or has noticed the request to end. */
  boolean wasToldToEnd() {
    return knowsOfItsEnd || hasLostPermission();
  }

  /**
   * Call this after the job's method has returned. Throws if the node has interrupted the run, or
   * if the run has seen that its job is stopping, as through {@link #isAskedToEnd}.
   *
   * <p>It does not matter whether the run has noticed its interrupt, because the node cannot tell.
   * For example, {@code ExecutorService.close()} cancels its tasks and returns normally.
   */
  void throwIfCutShort() {
    InterruptCause cause = interrupt;
    if (cause == InterruptCause.TIMEOUT && timeoutIsABudget) {
      return;
    }
    if (cause != null) {
      throw new CancellationException(
          "it returned after its interrupt, %s: %s"
              .formatted(
                  transaction == null
                      ? "and may have done some or all of its work"
                      : "which aborts its transaction",
                  cause.advice()));
    }
    if (knowsOfItsEnd && (toldInAStop || isJobStopping())) {
      throw new CancellationException(
          "it returned when it was asked to end, so its work may be incomplete");
    }
  }

  boolean hasTimedOut() {
    return interrupt == InterruptCause.TIMEOUT;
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
      transaction.complete(connection);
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
