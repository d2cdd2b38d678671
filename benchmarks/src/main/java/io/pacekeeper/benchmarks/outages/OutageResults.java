package io.pacekeeper.benchmarks.outages;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import java.util.List;
import java.util.stream.Collectors;

/** The trials in the tables that {@link OutagesBenchmark} has printed. */
final class OutageResults {
  private static final Splitter CELLS = Splitter.on('|').trimResults();

  /** The seconds, the overlaps and the ended JVMs. */
  private static final int CELLS_OF_A_SETTING = 3;

  private static final int FIRST_SETTING = 2;

  /** The shortest and the longest time without service, and whether a trial had an overlap. */
  record Result(int trials, double shortest, double longest, boolean overlapped) {
    Result with(Result other) {
      return new Result(
          trials + other.trials,
          Math.min(shortest, other.shortest),
          Math.max(longest, other.longest),
          overlapped || other.overlapped);
    }
  }

  private OutageResults() {}

  static String header(List<Setting> settings) {
    return settings.stream()
        .map(setting -> " " + setting + ", s | overlaps | JVMs ended |")
        .collect(Collectors.joining("", "| fault |", ""));
  }

  /** Reads the output of one or more runs, and skips the lines outside their tables. */
  static Table<Fault, Setting, Result> read(List<String> output) {
    Table<Fault, Setting, Result> results = TreeBasedTable.create();
    List<String> header = List.of();
    for (String line : output) {
      if (line.startsWith("| fault |")) {
        header = CELLS.splitToList(line);
      } else if (line.startsWith("|")) {
        try {
          add(header, CELLS.splitToList(line), results);
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException("cannot read the row " + line, e);
        }
      }
    }
    checkArgument(!results.isEmpty(), "found no results");
    return results;
  }

  private static void add(
      List<String> header, List<String> row, Table<Fault, Setting, Result> results) {
    checkArgument(row.size() == header.size());
    Fault fault = Fault.valueOf(row.get(1));
    for (int cell = FIRST_SETTING; cell < row.size() - 1; cell += CELLS_OF_A_SETTING) {
      if (!row.get(cell).isEmpty()) {
        Setting setting = Setting.valueOf(header.get(cell).replace(", s", ""));
        double seconds = Double.parseDouble(row.get(cell).replaceFirst(" \\(.*", ""));
        boolean overlapped = Integer.parseInt(row.get(cell + 1)) > 0;
        results
            .row(fault)
            .merge(setting, new Result(1, seconds, seconds, overlapped), Result::with);
      }
    }
  }
}
