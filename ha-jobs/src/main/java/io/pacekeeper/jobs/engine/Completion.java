package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.JobStatusKey;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The proof that a run has succeeded: a small stored value with the run's due time, which a job
 * with {@code exactlyOnce} commits in the same transaction as the run's work. The job's status is
 * saved afterwards, and a crash can lose that save. So the completion, and not the status, decides
 * whether the run has succeeded. For example, if the status says that the run for 03:00 is in
 * progress and the completion names 03:00, the job's next node records a success.
 */
public record Completion(Instant dueTime) {
  public boolean isIn(Map<String, String> checkpoints) {
    return dueTime.toString().equals(JobStatusKey.DONE.in(checkpoints));
  }

  /**
   * Returns whether the last run has committed its work although the job's status does not show a
   * success, for example because the node crashed between the commit and the save of the status.
   */
  public static boolean isUnreported(@Nullable JobStatus status, Map<String, String> checkpoints) {
    JobStatus.Run last = status == null ? null : status.last();
    return last != null
        && last.result() != JobStatus.Result.SUCCEEDED
        && new Completion(last.dueTime()).isIn(checkpoints);
  }

  /**
   * Returns whether the job's stored values say that a run is in progress that began with the
   * option {@code exactlyOnce}. Such a run commits its work and a record of its success ({@link
   * Completion}) in one transaction.
   */
  static boolean beganExactlyOnce(Map<String, String> checkpoints) {
    return !JobStatusKey.ONCE.in(checkpoints).isEmpty();
  }

  public Map<String, String> toCheckpoints() {
    return Map.of(JobStatusKey.DONE.text(), dueTime.toString());
  }

  /**
   * Returns the keys and values to write in order to save a job's status. The same write erases the
   * stored {@link Completion}, the proof that a run has committed its work. That proof is needed
   * only until the status records the run's success.
   */
  static Map<String, String> saveOf(JobStatus status, boolean exactlyOnce) {
    Map<String, String> values = new HashMap<>(status.toCheckpoints());
    values.put(JobStatusKey.DONE.text(), "");
    values.put(JobStatusKey.ONCE.text(), exactlyOnce && status.isRunning() ? "true" : "");
    return values;
  }
}
