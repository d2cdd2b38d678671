package io.pacekeeper.benchmarks.days;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What became of the due times of a job.
 *
 * @param lost those in whose period no run began that has finished its work
 * @param unwarned those of them that are in a series of losses without a warning
 */
record Losses(int due, int lost, int unwarned) {
  /** One for each period from the first on, and before the end. */
  record DueTimes(Instant first, Duration period, Instant end) {
    List<Instant> all() {
      return Stream.iterate(first, end::isAfter, due -> due.plus(period)).toList();
    }
  }

  /**
   * Counts the losses. A warning covers a series of them if it comes between their first due time
   * and the end of the next period that has a run. A scheduler may learn of a loss only then.
   *
   * @param finished when the runs began that have finished their work
   * @param warnings when a warning has named the job
   */
  static Losses of(DueTimes times, List<Instant> finished, List<Instant> warnings) {
    List<Instant> all = times.all();
    int lost = 0;
    int unwarned = 0;
    int series = 0;
    for (int i = 0; i <= all.size(); i++) {
      Instant until = i < all.size() ? all.get(i).plus(times.period()) : Instant.MAX;
      if (i < all.size() && !anyBetween(finished, all.get(i), until)) {
        series++;
      } else if (series > 0) {
        lost += series;
        unwarned += anyBetween(warnings, all.get(i - series), until) ? 0 : series;
        series = 0;
      }
    }
    return new Losses(all.size(), lost, unwarned);
  }

  private static boolean anyBetween(List<Instant> times, Instant from, Instant until) {
    return times.stream().anyMatch(time -> !time.isBefore(from) && time.isBefore(until));
  }
}
