package io.pacekeeper.benchmarks.features;

import io.pacekeeper.benchmarks.features.Rows.Figure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The figures of each row and store by size, and the marks of those that need work. */
final class Table {
  /** How much faster than the size a time may grow: 15 times for ten times the size. */
  private static final double MAX_GROWTH = 1.5;

  private static final double MAX_READ_MILLIS = 1000;

  private final List<Integer> sizes;
  private final Map<String, Map<String, NavigableMap<Integer, Figure>>> rows =
      new LinkedHashMap<>();
  private boolean failed;

  Table(List<Integer> sizes) {
    this.sizes = sizes;
  }

  void add(String store, int size, Figure figure) {
    failed |= Double.isNaN(figure.millis());
    rows.computeIfAbsent(figure.row(), row -> new LinkedHashMap<>())
        .computeIfAbsent(store, name -> new TreeMap<>())
        .put(size, figure);
  }

  /** Returns whether there are rows, and none has failed. */
  boolean hasSucceeded() {
    return !failed && !rows.isEmpty();
  }

  /** Returns it as Markdown. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    List<String> heads =
        sizes.stream().map(size -> String.format(Locale.ROOT, "%,d", size)).toList();
    lines.add("| milliseconds | store | " + String.join(" | ", heads) + " | mark |");
    lines.add("|---|---|" + "--:|".repeat(sizes.size()) + "---|");
    rows.forEach((row, stores) -> stores.forEach((store, all) -> lines.add(line(row, store, all))));
    return lines;
  }

  private static String line(String row, String store, NavigableMap<Integer, Figure> figures) {
    List<String> cells = figures.values().stream().map(one -> text(one.millis())).toList();
    return "| %s | %s | %s | %s |"
        .formatted(row, store, String.join(" | ", cells), String.join(", ", marks(figures)));
  }

  private static List<String> marks(NavigableMap<Integer, Figure> figures) {
    List<String> marks = new ArrayList<>();
    figures.forEach((size, figure) -> {
      Map.Entry<Integer, Figure> smaller = figures.lowerEntry(size);
      if (smaller != null) {
        double growth = figure.millis() / smaller.getValue().millis();
        if (growth > MAX_GROWTH * size / smaller.getKey()) {
          marks.add(String.format(Locale.ROOT, "**grows %.0f times at %,d**", growth, size));
        }
      }
    });
    Figure largest = figures.lastEntry().getValue();
    if (largest.reads() && largest.millis() > MAX_READ_MILLIS) {
      marks.add("**reads for over a second**");
    }
    return marks;
  }

  static String text(double millis) {
    return Double.isNaN(millis)
        ? "failed"
        : String.format(Locale.ROOT, millis < 1 ? "%.3f" : millis < 100 ? "%.1f" : "%,.0f", millis);
  }
}
