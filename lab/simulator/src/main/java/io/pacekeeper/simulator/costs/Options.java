package io.pacekeeper.simulator.costs;

import io.pacekeeper.simulator.costs.draw.Draw;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The command line of {@code lab/costs}.
 *
 * @param build a release or a commit, or null for the newest release
 * @param replayed the seed to trace, or null to compare the seeds from {@code from}
 * @param incident the only incident to replay, counted from 1, or null for all
 */
record Options(
    @Nullable String build,
    long from,
    int count,
    @Nullable Long replayed,
    @Nullable Integer incident) {
  static final String USAGE =
      "lab/costs [RELEASE|COMMIT] [--from SEED] [--count N], or lab/costs [RELEASE|COMMIT] --seed SEED [--incident 1|2]";

  private static final long LAST_SEED = 999_999_999_999_999_999L;

  static Options parse(List<String> words) {
    String build = null;
    Map<String, Long> numbers = new HashMap<>();
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      switch (word) {
        case "--from", "--seed" -> numbers.put(word, number(word, rest, 0, LAST_SEED));
        case "--count" -> numbers.put(word, number(word, rest, 1, 1_000_000));
        case "--incident" -> numbers.put(word, number(word, rest, 1, 2));
        default -> {
          if (word.startsWith("-") || build != null) {
            throw new Refusal("'" + word + "' is not expected: run " + USAGE + ".");
          }
          build = word;
        }
      }
    }
    Long seed = numbers.get("--seed");
    Long incident = numbers.get("--incident");
    if (seed != null && (numbers.containsKey("--from") || numbers.containsKey("--count"))) {
      throw new Refusal("--seed replays one seed: leave out --from and --count.");
    }
    if (incident != null && seed == null) {
      throw new Refusal("--incident belongs to a replay: add --seed SEED.");
    }
    if (incident != null && seed != null && incident > Draw.of(seed).incidents().size()) {
      throw new Refusal("Seed " + seed + " has only one incident: leave out --incident.");
    }
    return new Options(
        build,
        numbers.getOrDefault("--from", 1L),
        numbers.getOrDefault("--count", 200L).intValue(),
        seed,
        incident == null ? null : incident.intValue());
  }

  private static long number(String option, Iterator<String> rest, long least, long most) {
    String text = rest.hasNext() ? rest.next() : "";
    long number = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (number < least || number > most) {
      throw new Refusal(
          option
              + " cannot be '"
              + text
              + "': give a whole number from "
              + least
              + (most == LAST_SEED ? " with at most 18 digits." : " to " + most + "."));
    }
    return number;
  }

  List<Long> seeds() {
    return LongStream.range(from, from + count).boxed().toList();
  }
}
