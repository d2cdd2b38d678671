package io.pacekeeper.benchmarks.failover;

import java.util.Locale;

/** Two figures from one run, in milliseconds unless {@code what} says otherwise. */
public record Comparison(String what, Summary ours, String peer, Summary theirs) {
  public static final String HEADER =
      "| | trials | ms | compared with | ms | ratio |\n|---|---|---|---|---|---|";

  public String row() {
    double ratio = ours.median() / theirs.median();
    return String.format(
        Locale.ROOT,
        "| %s | %d | %s | %s | %s | %.2f |",
        what,
        ours.count(),
        ours,
        peer,
        theirs,
        ratio);
  }
}
