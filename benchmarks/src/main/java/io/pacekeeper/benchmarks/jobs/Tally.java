package io.pacekeeper.benchmarks.jobs;

import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * What went wrong with a job that is due every second.
 *
 * @param doubled the runs for a second that had one already
 * @param overlapping the runs that began before an earlier one took its last step
 * @param lost the seconds between the first and the last run for which none began
 */
public record Tally(int runs, long doubled, long overlapping, long lost) {
  public static Tally of(List<Journal.Run> runs) {
    LongSummaryStatistics seconds =
        runs.stream().mapToLong(run -> run.due() / 1000).distinct().summaryStatistics();
    long overlapping = 0;
    long busyUntil = 0;
    for (Journal.Run run : runs) {
      overlapping += run.begun() < busyUntil ? 1 : 0;
      busyUntil = Math.max(busyUntil, run.last());
    }
    return new Tally(
        runs.size(),
        runs.size() - seconds.getCount(),
        overlapping,
        seconds.getMax() - seconds.getMin() + 1 - seconds.getCount());
  }
}
