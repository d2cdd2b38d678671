package io.pacekeeper.benchmarks.days;

import static java.util.stream.Collectors.groupingBy;

import io.pacekeeper.benchmarks.jobs.Journal.Run;
import io.pacekeeper.benchmarks.jobs.Tally;
import java.util.List;

/**
 * The result of one trial. All counts are observed from outside the scheduler under test.
 *
 * <p>A due time counts as served if a run began before the next due time and finished its work. Any
 * other due time is lost, even if a later run catches up. The benchmark recognizes finished work by
 * the committed rows, and by the requests that the HTTP server has answered completely.
 *
 * <p>A warning is an entry at the level WARN or ERROR, in the log of either instance, whose message
 * or stack trace names the job. {@link Losses#of} says which lost due times a warning covers.
 *
 * @param halts how many JVMs have ended, for any reason
 * @param overlaps how many runs began before an earlier run of the same job took its last step. The
 *     jobs note their steps in a file. A run that hangs forever takes no more steps, so later runs
 *     do not overlap with it.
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
