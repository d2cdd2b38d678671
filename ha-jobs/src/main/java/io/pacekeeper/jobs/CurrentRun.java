package io.pacekeeper.jobs;

import io.pacekeeper.api.internal.ToolApi;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The run of the calling thread, for frameworks. */
@ToolApi
public final class CurrentRun {
  private static final ThreadLocal<@Nullable RunActivation> RUN = new ThreadLocal<>();

  private CurrentRun() {}

  /** Returns the run that this thread was started for, or null. */
  public static @Nullable JobRun get() {
    return RUN.get();
  }

  /** Returns whether a run that throws this has given up because it was asked to end. */
  public static boolean givesUp(@Nullable JobRun run, Throwable thrown) {
    return run instanceof RunActivation own && own.givesUpWith(thrown);
  }

  /**
   * Returns whether a run was interrupted, or has seen that it must end, as through {@link
   * JobRun#isAskedToEnd}. If so, a failed call of the job's method must not be retried.
   *
   * <p>The start of a grace period does not count, because the run may go on. {@link #givesUp} does
   * count it.
   */
  public static boolean wasToldToEnd(@Nullable JobRun run) {
    return run instanceof RunActivation own && own.wasToldToEnd();
  }

  /**
   * Returns whether a run's activation is invalid. Internal code uses this method because {@code
   * isValid()} has a side effect: it records that the application knows that the run must end.
   */
  public static boolean hasLostPermission(JobRun run) {
    return run instanceof RunActivation own && own.hasLostPermission();
  }

  /**
   * Call this after a job's method has returned. Throws a {@code CancellationException} if the run
   * was interrupted or has seen that its job is stopping, since its work may be incomplete.
   */
  public static void throwIfCutShort(@Nullable JobRun run) {
    if (run instanceof RunActivation own) {
      own.throwIfCutShort();
    }
  }

  /** Returns whether a run was interrupted by its own timeout. */
  public static boolean hasTimedOut(@Nullable JobRun run) {
    return run instanceof RunActivation own && own.hasTimedOut();
  }

  /**
   * Returns the exception to throw if Spring advice calls the method of an {@code exactlyOnce} job
   * a second time, after the first call has committed. Also marks the run as failed, in case the
   * advice catches the exception.
   */
  public static RuntimeException refuseFurtherCall(JobRun run) {
    return Objects.requireNonNull(((RunActivation) run).transaction).refuseFurtherCall();
  }

  /**
   * Watches the statements of the calling thread on PostgreSQL, once its run is interrupted. The
   * actions are called on another thread, and must not block.
   *
   * @param cancel is called once a second while the thread is in a statement
   * @param abort closes the connection, when a statement has hung for seconds, or before a halt
   */
  public static JobRun.Registration watchStatements(
      JobRun.Cancellation cancel, JobRun.Cancellation abort) {
    return Objects.requireNonNull(RUN.get(), "this thread has no run")
        .watchStatements(cancel, abort);
  }

  static void call(Job.Body body, RunActivation run) throws Exception {
    Thread thread = Thread.currentThread();
    String pooled = thread.getName();
    // By this name the node finds a run that has called System.exit.
    thread.setName("ha-resource-" + run.resource());
    RUN.set(run);
    try {
      body.run(run);
    } finally {
      RUN.remove();
      thread.setName(pooled);
    }
  }
}
