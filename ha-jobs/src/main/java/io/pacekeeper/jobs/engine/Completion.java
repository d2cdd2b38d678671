package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobStatusKey;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The record that a run commits with its work. The job's status follows later, and a crash can lose
 * that. So this record decides whether the run has succeeded.
 */
public record Completion(Instant dueTime) {
  public boolean isIn(Map<String, String> checkpoints) {
    return dueTime.toString().equals(JobStatusKey.DONE.in(checkpoints));
  }

  /** Returns whether the last run has committed, although its status does not say so. */
  public static boolean isUnreported(@Nullable JobStatus status, Map<String, String> checkpoints) {
    JobStatus.Run last = status == null ? null : status.last();
    return last != null
        && last.result() != JobStatus.Result.SUCCEEDED
        && new Completion(last.dueTime()).isIn(checkpoints);
  }

  /** Returns whether a run without a completion has certainly committed nothing. */
  static boolean wasPromised(Map<String, String> checkpoints) {
    return !JobStatusKey.ONCE.in(checkpoints).isEmpty();
  }

  public Map<String, String> toCheckpoints() {
    return Map.of(JobStatusKey.DONE.text(), dueTime.toString());
  }

  /**
   * Returns the save of a status. It removes the record of a predecessor, which the status has
   * taken in.
   */
  static Map<String, String> saveOf(JobStatus status, boolean exactlyOnce) {
    Map<String, String> values = new HashMap<>(status.toCheckpoints());
    values.put(JobStatusKey.DONE.text(), "");
    values.put(JobStatusKey.ONCE.text(), exactlyOnce && status.isRunning() ? "true" : "");
    return values;
  }
}
