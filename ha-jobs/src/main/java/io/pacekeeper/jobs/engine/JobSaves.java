package io.pacekeeper.jobs.engine;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which state of a job the store has confirmed, and decides when to save. One save is in
 * flight at a time, and a failed save is retried with the newest state. For example, a run ends
 * while a save is in flight. The end of the run is not sent until the store has answered that save.
 * If the save has failed, the store may or may not have applied it, so no state counts as confirmed
 * until another save succeeds.
 */
final class JobSaves {
  static final long RETRY_DELAY = Duration.ofMillis(200).toNanos();

  private static final long FAILURE_TIMEOUT = Duration.ofMinutes(1).toNanos();

  /**
   * The job's state as the store has confirmed it; null if nothing is stored, or if the last save
   * failed and so the stored state is unknown.
   */
  private @Nullable JobState confirmed;

  private @Nullable JobState inFlight;
  private @Nullable Failure failure;
  private boolean repeatPending;
  private boolean lastSaveWasRunning;

  /**
   * Whether the store has yet to confirm the end of a run. Until then, the job's next node would
   * treat that run as crashed.
   */
  private boolean endUnsaved;

  /**
   * Whether an administrator's last request to run past due times has yet to be sent to the store.
   */
  private boolean requestUnsent;

  /** Whether the store has yet to confirm an administrator's last request to run past due times. */
  private boolean requestUnsaved;

  private record Failure(String problem, long sinceNanos, long retryAtNanos) {}

  JobSaves(@Nullable JobState stored) {
    confirmed = stored;
  }

  /**
   * Returns whether the store has confirmed this state, and no further save is in flight or
   * pending.
   */
  boolean isSaved(JobState state) {
    return inFlight == null && !repeatPending && state.equals(confirmed);
  }

  /**
   * Returns whether the store has confirmed this state, and no different state is being written.
   * Unlike {@link #isSaved}, this method ignores a {@linkplain #repeat repeated write} of the same
   * state.
   */
  boolean hasConfirmed(JobState state) {
    return state.equals(confirmed) && (inFlight == null || state.equals(inFlight));
  }

  /**
   * Returns whether the caller has to save this state now. If so, the save counts as in flight
   * until the caller reports its result to {@link #ended}.
   */
  boolean tryBegin(JobState state, long nanos) {
    if (inFlight != null
        || isSaved(state)
        || (failure != null && nanos - failure.retryAtNanos() < 0)) {
      return false;
    }
    inFlight = state;
    repeatPending = false;
    lastSaveWasRunning = state.status().isRunning();
    requestUnsent = false;
    return true;
  }

  /**
   * Takes the result of the save in flight: {@code problem} says why the save failed, or is null if
   * the store has confirmed the save.
   */
  void ended(@Nullable String problem, long nanos) {
    confirmed = problem == null ? inFlight : null;
    endUnsaved &= confirmed == null || confirmed.status().isRunning();
    requestUnsaved &= confirmed == null || requestUnsent;
    inFlight = null;
    long since = failure == null ? nanos : failure.sinceNanos();
    failure = problem == null ? null : new Failure(problem, since, nanos + RETRY_DELAY);
  }

  /**
   * Forces another save although the job's state is unchanged, because a value that is stored with
   * the state has changed, such as how long the run may outlive the node's lease.
   */
  void repeat() {
    repeatPending = true;
  }

  boolean isFailing() {
    return failure != null;
  }

  void forgetFailure() {
    failure = null;
  }

  /**
   * Returns why saves fail if they have failed for a minute, which makes the job fail; otherwise
   * null.
   */
  @Nullable String lastingProblem(long nanos) {
    return failure != null && nanos - failure.sinceNanos() >= FAILURE_TIMEOUT
        ? failure.problem()
        : null;
  }

  /** Returns whether the last state that was sent to the store says that a run is in progress. */
  boolean lastSaveWasRunning() {
    return lastSaveWasRunning;
  }

  void runEnded() {
    endUnsaved = true;
  }

  boolean hasUnsavedRunEnd() {
    return endUnsaved;
  }

  void requestAdded() {
    requestUnsent = true;
    requestUnsaved = true;
  }

  boolean hasUnsavedRequest() {
    return requestUnsaved;
  }
}
