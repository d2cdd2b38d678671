package io.pacekeeper.benchmarks.outages;

import com.google.common.collect.Table;
import io.pacekeeper.benchmarks.outages.OutageResults.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The program of {@code benchmarks/chart}: draws the output of the outages as bars, in SVG. */
public final class OutageChart {
  private static final int WIDTH = 760;
  private static final int MARGIN = 20;
  private static final int BARS_BEGIN = 230;
  private static final int LONGEST_BAR = 290;
  private static final int LINE = 17;
  private static final int GAP = 9;

  private final StringBuilder body = new StringBuilder();
  private int baseline = GAP;

  private OutageChart() {}

  /** Takes the files with the output, and prints the chart. */
  public static void main(String[] args) {
    try {
      List<String> output = new ArrayList<>();
      for (String file : args) {
        output.addAll(Files.readAllLines(Path.of(file)));
      }
      System.out.print(draw(output));
    } catch (IOException | IllegalArgumentException e) {
      System.err.println(e.getMessage() + ": name files with the output of benchmarks/outages");
      System.exit(2);
    }
  }

  static String draw(List<String> output) {
    Table<Fault, Setting, Result> results = OutageResults.read(output);
    // One scale for all faults, of a second at least.
    double longest = results.values().stream().mapToDouble(Result::longest).reduce(1, Math::max);
    OutageChart chart = new OutageChart();
    chart.heading("The longest time without service; shorter is better", 16);
    for (Fault fault : results.rowKeySet()) {
      chart.heading(fault.label, 13);
      for (Setting setting : results.columnKeySet()) {
        Result result = results.get(fault, setting);
        if (result != null) {
          chart.bar(
              setting,
              result.longest() / longest,
              caption(result, results.get(fault, Setting.LATCH)));
        } else if (setting != Setting.LATCH || fault.hits(setting)) {
          // A missing bar must not pass for a short one.
          chart.bar(
              setting,
              0,
              fault.hits(setting) ? "not measured" : "not measured: waits for the outage limit");
        }
      }
    }
    return chart.svg();
  }

  private static String caption(Result result, @Nullable Result latch) {
    return (result.trials() == 1
            ? String.format(Locale.ROOT, "%.2f s", result.longest())
            : String.format(
                Locale.ROOT,
                "%.1f to %.1f s in %d trials",
                result.shortest(),
                result.longest(),
                result.trials()))
        + (latch != null && result.longest() > latch.longest() ? ", slower" : "")
        + (result.overlapped() ? ", ran twice" : "");
  }

  private void heading(String text, int size) {
    baseline += LINE + GAP;
    add(
        "<text x='%s' y='%s' font-size='%s' font-weight='bold'>%s</text>"
            .formatted(MARGIN, baseline, size, text));
  }

  private void bar(Setting setting, double share, String caption) {
    baseline += LINE;
    int length = (int) Math.ceil(share * LONGEST_BAR);
    String colour = setting == Setting.LATCH ? "#8c959f" : "#3f51b5";
    add("<text x='%s' y='%s'>%s</text>".formatted(MARGIN, baseline, label(setting)));
    add(
        "<rect x='%s' y='%s' width='%s' height='12' fill='%s'/>"
            .formatted(BARS_BEGIN, baseline - 10, length, colour));
    add("<text x='%s' y='%s'>%s</text>".formatted(BARS_BEGIN + length + GAP, baseline, caption));
  }

  private static String label(Setting setting) {
    return switch (setting) {
      case DEFAULTS -> "Pacekeeper";
      case PEERS -> "Pacekeeper, peers";
      case PEERS_3S -> "Pacekeeper, peers, lease of 3 s";
      case LATCH -> "LeaderLatch";
    };
  }

  private void add(String element) {
    body.append("  ").append(element).append('\n');
  }

  /** A background of its own keeps the chart legible on a dark page. */
  private String svg() {
    return """
    <svg xmlns='http://www.w3.org/2000/svg' width='%1$s' height='%2$s' viewBox='0 0 %1$s %2$s' font-family='sans-serif' font-size='12' fill='#1f2328'>
      <rect width='%1$s' height='%2$s' rx='10' fill='#fff' stroke='#d0d7de'/>
    %3$s</svg>
    """
        .formatted(WIDTH, baseline + MARGIN, body);
  }
}
