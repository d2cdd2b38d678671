package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.util.Locale;

/** Formats a run from a job's history as text for a terminal. */
public final class RunText {
  private RunText() {}

  /** Returns a run's result, node and duration, such as {@code failed on node1 after 2s}. */
  public static String result(Entry run) {
    return (run.result() == Result.RUNNING
            ? "no result yet"
            : run.result().name().toLowerCase(Locale.ROOT))
        + (run.node().isEmpty() ? "" : " on " + UserText.line(run.node()))
        + run.duration().map(time -> " after " + Durations.format(time)).orElse("");
  }

  /**
   * Returns a colon followed by the run's exception and its causes, or an empty text if the run has
   * no exception.
   */
  public static String causes(Entry run) {
    return run.causes().isEmpty()
        ? ""
        : ": " + UserText.line(String.join("; caused by ", run.causes()));
  }
}
