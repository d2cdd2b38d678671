package io.pacekeeper.jobs;

import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The record that a run commits with its work. The job's status follows later, and a crash can lose
 * that. So this record decides whether the run has succeeded.
 */
record Completion(Instant dueTime) {
  private static final String DONE = "job.done";

  /** Is set while a run is under way that will commit such a record. */
  private static final String PROMISED = "job.once";

  boolean isIn(Map<String, String> checkpoints) {
    return dueTime.toString().equals(checkpoints.get(DONE));
  }

  /** Returns whether a run without a completion has certainly committed nothing. */
  static boolean wasPromised(Map<String, String> checkpoints) {
    return checkpoints.containsKey(PROMISED);
  }

  Map<String, String> toCheckpoints() {
    return Map.of(DONE, dueTime.toString());
  }

  /**
   * Returns the save of a status. It removes the record of a predecessor, which the status has
   * taken in.
   */
  static Map<String, String> saveOf(JobStatus status, boolean exactlyOnce) {
    Map<String, String> values = new TreeMap<>(status.toCheckpoints());
    values.put(DONE, "");
    values.put(PROMISED, exactlyOnce && status.isRunning() ? "true" : "");
    return values;
  }
}
