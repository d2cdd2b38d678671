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
   * Returns whether a run was interrupted, or has seen that it is asked to end. Unlike {@link
   * #givesUp}, this is false during a grace period, in which a failure is still worth a retry.
   */
  public static boolean wasToldToEnd(@Nullable JobRun run) {
    return run instanceof RunActivation own && own.wasToldToEnd();
  }

  /** Returns whether a run's activation is invalid. That does not count as a look by the run. */
  public static boolean hasLostPermission(JobRun run) {
    return run instanceof RunActivation own && own.hasLostPermission();
  }

  /** Throws if the method of a run has just returned because its job is stopping. */
  public static void throwIfEndedEarly(@Nullable JobRun run) {
    if (run instanceof RunActivation own) {
      own.throwIfEndedEarly();
    }
  }

  /**
   * Returns what to throw if advice calls a job with {@code exactlyOnce} again after its commit.
   * The run then fails, whatever the advice does with that exception.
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
