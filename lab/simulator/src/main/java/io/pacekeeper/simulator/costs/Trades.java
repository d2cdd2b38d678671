package io.pacekeeper.simulator.costs;

import io.pacekeeper.simulator.costs.tally.Family;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The regressions that were accepted on purpose, called trades. Each names a cost and the type of
 * incident for which that cost may grow (a {@link Kind}). Overlapping activations and errors can
 * never be accepted.
 *
 * <p>A scenario that has become worse normally fails the comparison of two builds. If a trade
 * covers one of its incidents, the scenario is only listed in the report.
 *
 * <p>{@link #FILE} has one trade on each line, below a heading such as "[unreleased]" or "[0.9.0]".
 * A line that begins with "#" is a comment.
 */
record Trades(List<Kind> kinds) {
  static final String FILE = "lab/costs-trades.txt";

  private static final String UNRELEASED = "unreleased";
  private static final Set<Family> NEVER = Set.of(Family.OVERLAPS, Family.ERRORS);

  /**
   * Validates the whole file, and returns the trades below "[unreleased]" and the newer releases.
   *
   * @param releases the names that a heading may have
   * @param newer the releases that are newer than the compared build
   */
  static Trades namedIn(String text, List<String> releases, List<String> newer) {
    List<Kind> kinds = new ArrayList<>();
    String section = null;
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.startsWith("[") && line.endsWith("]")) {
        section = section(line, releases);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        Kind kind = kind(line);
        if (section == null) {
          throw new Refusal(
              "The trade `"
                  + line
                  + "` in "
                  + FILE
                  + " has no heading: put it below [unreleased].");
        }
        if (section.equals(UNRELEASED) || newer.contains(section)) {
          kinds.add(kind);
        }
      }
    }
    return new Trades(List.copyOf(kinds));
  }

  private static String section(String heading, List<String> releases) {
    String name = heading.substring(1, heading.length() - 1);
    if (!name.equals(UNRELEASED) && !releases.contains(name)) {
      throw new Refusal(
          "The heading "
              + heading
              + " in "
              + FILE
              + " names no release: write [unreleased], or a release from the table in CHANGELOG.md.");
    }
    return name;
  }

  private static Kind kind(String text) {
    Kind kind =
        Kind.parse(text)
            .orElseThrow(() ->
                new Refusal(
                    "The trade `"
                        + text
                        + "` in "
                        + FILE
                        + " is no kind of seed: copy one kind from a line WORSE of lab/costs."));
    if (NEVER.contains(kind.family())) {
      throw new Refusal(
          "Overlaps and errors are never a trade: delete `" + text + "` from " + FILE + ".");
    }
    return kind;
  }

  /** Returns the trade that covers a seed. The kind of one of its incidents is enough. */
  Optional<Kind> covering(Difference seed) {
    return seed.kinds().stream().filter(kinds::contains).findFirst();
  }
}
