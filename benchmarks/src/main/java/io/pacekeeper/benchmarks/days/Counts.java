package io.pacekeeper.benchmarks.days;

import static java.util.stream.Collectors.groupingBy;

import io.pacekeeper.benchmarks.jobs.Journal.Run;
import io.pacekeeper.benchmarks.jobs.Tally;
import java.util.List;

/** The result of a trial. The manual says what each count means. */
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
