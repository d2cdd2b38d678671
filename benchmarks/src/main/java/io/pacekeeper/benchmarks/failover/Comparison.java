package io.pacekeeper.benchmarks.failover;

import java.util.Locale;

/**
 * Two figures from one run, milliseconds unless it says otherwise, and the highest ratio that we
 * aim for.
 */
public record Comparison(String what, Summary ours, String peer, Summary theirs, double target) {
  public static final String HEADER =
      "| | trials | ms | compared with | ms | ratio | target |\n|---|---|---|---|---|---|---|";

  public String row() {
    double ratio = ours.median() / theirs.median();
    return String.format(
        Locale.ROOT,
        "| %s | %d | %s | %s | %s | %.2f | %s, %s |",
        what,
        ours.count(),
        ours,
        peer,
        theirs,
        ratio,
        Summary.text(target),
        ratio <= target ? "met" : "missed");
  }
}
