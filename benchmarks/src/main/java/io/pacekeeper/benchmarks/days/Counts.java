package io.pacekeeper.benchmarks.days;

import static java.util.stream.Collectors.groupingBy;

import io.pacekeeper.benchmarks.jobs.Journal.Run;
import io.pacekeeper.benchmarks.jobs.Tally;
import java.util.List;

/**
 * The result of one trial. All counts are observed from outside the scheduler under test.
 *
 * <p>A due time is lost unless a run began before the next due time and then finished its work. A
 * run that catches up later does not count. Finished work is measured by the committed rows, and by
 * the requests that the HTTP server has answered completely.
 *
 * <p>A warning is an entry at the level WARN or ERROR, in the log of either instance, whose message
 * or stack trace names the job. {@link Losses#of} says which lost due times a warning covers.
 *
 * @param halts the JVMs that have ended, for any reason
 * @param overlaps the runs that began before an earlier run of the same job took its last step,
 *     according to a file in which the jobs note their steps. A run that hangs for good overlaps
 *     with none.
 */
record Counts(int halts, long overlaps, Losses frequent, Losses hourly) {
  static final String HEADER =
      "halts | overlaps | lost without a warning | lost of the frequent job | lost of the hourly job";

  /** Counts for each job by itself. The runs are in the order in which they began. */
  static long overlaps(List<Run> runs) {
    return runs.stream().collect(groupingBy(Run::job)).values().stream()
        .mapToLong(ofJob -> Tally.of(ofJob).overlapping())
        .sum();
  }

  String cells() {
    return "%s | %s | %s | %s of %s | %s of %s"
        .formatted(
            halts,
            overlaps,
            frequent.unwarned() + hourly.unwarned(),
            frequent.lost(),
            frequent.due(),
            hourly.lost(),
            hourly.due());
  }
}
