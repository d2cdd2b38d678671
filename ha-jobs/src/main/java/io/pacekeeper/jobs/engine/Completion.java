package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The record that a run commits with its work. The job's status follows later, and a crash can lose
 * that. So this record decides whether the run has succeeded.
 */
public record Completion(Instant dueTime) {
  private static final String DONE = "job.done";

  /** Is set while a run is under way that will commit such a record. */
  private static final String PROMISED = "job.once";

  public boolean isIn(Map<String, String> checkpoints) {
    return dueTime.toString().equals(checkpoints.get(DONE));
  }

  /** Returns whether the last run has committed, although its status does not say so. */
  public static boolean isUnreported(@Nullable JobStatus status, Map<String, String> checkpoints) {
    JobStatus.Run last = status == null ? null : status.last();
    return last != null
        && last.result() != JobStatus.Result.SUCCEEDED
        && new Completion(last.dueTime()).isIn(checkpoints);
  }

  /** Returns whether a run without a completion has certainly committed nothing. */
  public static boolean wasPromised(Map<String, String> checkpoints) {
    return checkpoints.containsKey(PROMISED);
  }

  public Map<String, String> toCheckpoints() {
    return Map.of(DONE, dueTime.toString());
  }

  /**
   * Returns the save of a status. It removes the record of a predecessor, which the status has
   * taken in.
   */
  public static Map<String, String> saveOf(JobStatus status, boolean exactlyOnce) {
    Map<String, String> values = new TreeMap<>(status.toCheckpoints());
    values.put(DONE, "");
    values.put(PROMISED, exactlyOnce && status.isRunning() ? "true" : "");
    return values;
  }
}
