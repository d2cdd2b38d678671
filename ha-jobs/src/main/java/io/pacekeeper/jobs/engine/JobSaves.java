package io.pacekeeper.jobs.engine;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What the store has of a job's state. One save is under way at a time, and one that fails is tried
 * again with the newest state.
 */
final class JobSaves {
  static final long TRY_AGAIN = Duration.ofMillis(200).toNanos();

  private static final long FAILING_TOO_LONG = Duration.ofMinutes(1).toNanos();

  /** What the store has; null if that is nothing or not known. */
  private @Nullable JobState confirmed;

  private @Nullable JobState underWay;
  private @Nullable Failure failure;
  private boolean toRepeat;
  private boolean lastNamedARun;

  /** Whether a successor would take a run for crashed that has ended here. */
  private boolean endUnsaved;

  /** Whether a request for open due times is in no save yet. */
  private boolean requestUnsent;

  /** Whether it is in no confirmed save. */
  private boolean requestUnsaved;

  private record Failure(String problem, long sinceNanos, long againNanos) {}

  JobSaves(@Nullable JobState stored) {
    confirmed = stored;
  }

  /** Returns whether the store has this state, and no other is on its way. */
  boolean has(JobState state) {
    return underWay == null && !toRepeat && state.equals(confirmed);
  }

  /** Like {@link #has}, but a {@linkplain #repeat repetition} may be on its way. */
  boolean hasConfirmed(JobState state) {
    return state.equals(confirmed) && (underWay == null || state.equals(underWay));
  }

  /** Returns whether the caller has to save this state now, and then to call {@link #ended}. */
  boolean tryBegin(JobState state, long nanos) {
    if (underWay != null || has(state) || (failure != null && nanos - failure.againNanos() < 0)) {
      return false;
    }
    underWay = state;
    toRepeat = false;
    lastNamedARun = state.status().isRunning();
    requestUnsent = false;
    return true;
  }

  /** The save has ended. It is confirmed if there is no problem. */
  void ended(@Nullable String problem, long nanos) {
    confirmed = problem == null ? underWay : null;
    endUnsaved &= confirmed == null || confirmed.status().isRunning();
    requestUnsaved &= confirmed == null || requestUnsent;
    underWay = null;
    long since = failure == null ? nanos : failure.sinceNanos();
    failure = problem == null ? null : new Failure(problem, since, nanos + TRY_AGAIN);
  }

  /** Asks for another save of the same state, because what is stored beside it has changed. */
  void repeat() {
    toRepeat = true;
  }

  boolean isFailing() {
    return failure != null;
  }

  void forgetFailure() {
    failure = null;
  }

  /** Returns why saves fail, if they have for so long that the job has failed. */
  @Nullable String lastingProblem(long nanos) {
    return failure != null && nanos - failure.sinceNanos() >= FAILING_TOO_LONG
        ? failure.problem()
        : null;
  }

  /** Returns whether the last save that was sent says that a run goes on. */
  boolean lastNamedARun() {
    return lastNamedARun;
  }

  void runEnded() {
    endUnsaved = true;
  }

  boolean lacksEndOfRun() {
    return endUnsaved;
  }

  void requestAdded() {
    requestUnsent = true;
    requestUnsaved = true;
  }

  boolean lacksRequest() {
    return requestUnsaved;
  }
}
