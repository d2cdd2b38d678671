package io.pacekeeper.simulator.costs;

import io.pacekeeper.simulator.costs.tally.Family;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The kinds of seeds that are worse on purpose. The changelog names each kind in backticks, below a
 * heading "### Trades".
 */
record Trades(List<Kind> kinds) {
  private static final Set<Family> NEVER = Set.of(Family.OVERLAPS, Family.ERRORS);
  private static final Pattern PART = Pattern.compile("(?ms)^### Trades *$(.*?)(?=^#{1,3} |\\z)");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  static Trades namedIn(String sections) {
    return new Trades(
        PART.matcher(sections)
            .results()
            .flatMap(part -> CODE.matcher(part.group(1)).results())
            .map(code -> code.group(1).replaceAll("\\s+", " "))
            .filter(code -> code.matches("\\w+: .*"))
            .map(Trades::kind)
            .toList());
  }

  private static Kind kind(String text) {
    Kind kind =
        Kind.parse(text)
            .orElseThrow(
                () ->
                    new Refusal(
                        "The trade `"
                            + text
                            + "` in CHANGELOG.md is no kind of seed: copy one kind from a line WORSE of lab/costs."));
    if (NEVER.contains(kind.family())) {
      throw new Refusal(
          "Overlaps and errors are never a trade: delete `" + text + "` from CHANGELOG.md.");
    }
    return kind;
  }

  /** Returns the trade that covers a seed. The kind of one of its incidents is enough. */
  Optional<Kind> covering(Difference seed) {
    return seed.kinds().stream().filter(kinds::contains).findFirst();
  }
}
