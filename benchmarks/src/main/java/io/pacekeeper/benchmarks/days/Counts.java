package io.pacekeeper.benchmarks.days;

import static java.util.stream.Collectors.groupingBy;

import io.pacekeeper.benchmarks.jobs.Journal.Run;
import io.pacekeeper.benchmarks.jobs.Tally;
import java.util.List;

/**
 * The result of one trial. All counts are observed from outside the scheduler under test.
 *
 * <p>A due time counts as lost unless a run began before the next due time and finished its work. A
 * run that catches up later does not change that. Work counts as finished if its rows are
 * committed, or if the HTTP server has answered its request completely.
 *
 * <p>A lost due time may or may not come with a warning; {@link Losses#of} decides that. A warning
 * is a log entry of either JVM, at the level WARN or ERROR, that names the job in its message or
 * stack trace.
 *
 * @param halts how many JVMs have ended, for any reason
 * @param overlaps how many runs began while an earlier run of the same job was still working, that
 *     is, before its last recorded step. A run that hangs forever records no more steps, so it
 *     causes no overlap.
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
