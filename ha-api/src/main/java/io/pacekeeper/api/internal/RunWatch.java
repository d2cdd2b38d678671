package io.pacekeeper.api.internal;

import io.pacekeeper.api.admin.SavedCheckpoints;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows the runs that an administrator has asked for. Only the code of jobs can read their
 * ledger, so it provides this.
 */
public interface RunWatch {
  /** A {@linkplain java.util.ServiceLoader service} that reads the record of a job. */
  interface Provider {
    RunWatch ofTrigger(SavedCheckpoints before);

    /** Follows the run for one open due time, or those for all if it is null. */
    RunWatch ofOpen(SavedCheckpoints before, @Nullable Instant dueTime);

    /** Returns the due time of the last run, if that has not succeeded and is open; else null. */
    @Nullable Instant failedDue(SavedCheckpoints before);

    /**
     * Returns the run that the end of an activation has cut short, or null.
     *
     * @param after the record after that end
     * @param since when the activation began, by the clock of its node; null if it is not known
     */
    @Nullable Interruption interruption(
        SavedCheckpoints after, String node, @Nullable Instant since);
  }

  /**
   * A run that was cut short.
   *
   * @param open whether its due time has no attempt left
   */
  record Interruption(Instant dueTime, boolean open) {}

  /** How far the runs are. */
  enum State {
    UNDER_WAY,
    SUCCEEDED,
    /** Not all are known to have succeeded. */
    FAILED
  }

  /**
   * What is known so far.
   *
   * @param attempts a line for each attempt that has ended
   * @param summary what is still to come, or why they have failed
   */
  record Progress(List<String> attempts, State state, String summary) {}

  /** Takes in the job's record as it is now. */
  Progress look(SavedCheckpoints now);
}
