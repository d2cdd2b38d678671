package io.pacekeeper.api.internal;

import java.util.Locale;
import java.util.Map;

/** The checkpoints of a job's status. All releases read them, so there will be no more. */
public enum JobStatusKey {
  SCHEDULE,
  NEXT,
  RETRY,
  SUCCESS,
  FAILURES,
  DUE,
  ATTEMPT,
  BEGAN,
  ENDED,
  RESULT,
  FAILURE,
  /** The due time of the last run that has committed with its work. */
  DONE,
  /** Is set while a run is under way that will commit {@link #DONE}. */
  ONCE;

  private final String text = JobRecord.PREFIX + name().toLowerCase(Locale.ROOT);

  public String text() {
    return text;
  }

  /** Returns its value among these checkpoints; empty if it has none. */
  public String in(Map<String, String> checkpoints) {
    return checkpoints.getOrDefault(text, "");
  }
}
