package io.pacekeeper.benchmarks.failover;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Two figures from one run, in milliseconds unless {@code what} says otherwise.
 *
 * @param target the highest ratio that we aim for, if there is one
 */
public record Comparison(
    String what, Summary ours, String peer, Summary theirs, @Nullable Double target) {
  public static final String HEADER =
      "| | trials | ms | compared with | ms | ratio | target |\n|---|---|---|---|---|---|---|";

  public Comparison(String what, Summary ours, String peer, Summary theirs) {
    this(what, ours, peer, theirs, null);
  }

  public Comparison withTarget(double highestRatio) {
    return new Comparison(what, ours, peer, theirs, highestRatio);
  }

  public String row() {
    double ratio = ours.median() / theirs.median();
    return String.format(
        Locale.ROOT,
        "| %s | %d | %s | %s | %s | %.2f | %s |",
        what,
        ours.count(),
        ours,
        peer,
        theirs,
        ratio,
        target == null ? "" : Summary.text(target) + (ratio <= target ? ", met" : ", missed"));
  }
}
