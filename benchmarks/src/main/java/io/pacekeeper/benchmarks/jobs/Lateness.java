package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.benchmarks.jobs.JobNode.Setup;
import io.pacekeeper.benchmarks.jobs.Journal.Run;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures by how many milliseconds the runs of many jobs begin late. Each minute has its own
 * figures, because fresh JVMs still compile their code.
 */
final class Lateness {
  static final String HEADER = "| median / 99th percentile | first minute | second | third |";

  private static final int MINUTES = 3;
  private static final long MINUTE_MILLIS = 60_000;
  private static final long LATEST_RUN_MILLIS = 8_000;

  /** How long before the first due time the JVMs start. */
  private static final long START_MILLIS = 45_000;

  private Lateness() {}

  static String measure(Setup setup, Fleet fleet) throws Exception {
    long first = ((System.currentTimeMillis() + START_MILLIS) / MINUTE_MILLIS + 1) * MINUTE_MILLIS;
    sleepUntil(first - START_MILLIS);
    fleet.startMissing();
    if (System.currentTimeMillis() > first) {
      throw new IllegalStateException("the JVMs have started too slowly: use an idle machine");
    }
    long lastDue = first + (setup.isSpread() ? MINUTES : MINUTES - 1) * MINUTE_MILLIS;
    sleepUntil(lastDue + LATEST_RUN_MILLIS);
    List<Run> runs = fleet.journal.runs();
    return IntStream.range(0, MINUTES)
        .mapToObj(minute -> ofMinute(runs, first + minute * MINUTE_MILLIS))
        .collect(Collectors.joining(" | "));
  }

  private static String ofMinute(List<Run> runs, long from) {
    long[] late =
        runs.stream()
            .filter(run -> run.due() >= from && run.due() < from + MINUTE_MILLIS)
            .mapToLong(Run::lateness)
            .sorted()
            .toArray();
    if (late.length != JobNode.MANY) {
      throw new IllegalStateException(late.length + " runs have begun instead of " + JobNode.MANY);
    }
    return late[late.length / 2] + " / " + late[late.length * 99 / 100 - 1];
  }

  private static void sleepUntil(long epochMillis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(epochMillis - System.currentTimeMillis());
  }
}
