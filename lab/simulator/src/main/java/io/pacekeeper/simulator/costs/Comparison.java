package io.pacekeeper.simulator.costs;

import io.pacekeeper.simulator.costs.tally.Costs;
import io.pacekeeper.simulator.costs.tally.Family;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The verdict on a batch of seeds, and its report. */
record Comparison(List<Difference> seeds, Trades trades) {
  private static final int BETTER_KINDS_SHOWN = 8;

  /** Returns the seeds that are clearly worse, and no trade. */
  List<Difference> failures() {
    return worse(seeds).stream().filter(seed -> trades.covering(seed).isEmpty()).toList();
  }

  private static List<Difference> worse(List<Difference> seeds) {
    return seeds.stream().filter(seed -> !seed.worse().isEmpty()).toList();
  }

  List<String> report(String baseline) {
    List<String> lines = new ArrayList<>();
    lines.add(row("cost", baseline, "this tree"));
    for (Family family : Family.values()) {
      lines.add(row(family, total(family, Difference::before), total(family, Difference::after)));
    }
    List<Difference> better = worse(seeds.stream().map(Difference::reversed).toList());
    lines.add("");
    mostFirst(byKind(better))
        .limit(BETTER_KINDS_SHOWN)
        .forEach(group -> lines.add(heading("BETTER", group)));

    Map<String, List<Difference>> traded = new TreeMap<>();
    for (Difference seed : worse(seeds)) {
      trades.covering(seed).ifPresent(kind -> add(traded, kind.toString(), seed));
    }
    List<Difference> failures = failures();
    list("TRADE", traded, lines);
    list("WORSE", byKind(failures), lines);

    lines.add("");
    lines.add(
        String.format(
            Locale.ROOT,
            "%d seeds: %d equal, %d clearly better in some cost, %d worse as a trade, %d clearly worse",
            seeds.size(),
            seeds.stream().filter(seed -> seed.before().equals(seed.after())).count(),
            better.size(),
            worse(seeds).size() - failures.size(),
            failures.size()));
    if (!failures.isEmpty()) {
      lines.add(
          "Fix each worse kind, or name it below [unreleased] in "
              + Trades.FILE
              + ". To replay a seed: lab/costs "
              + baseline
              + " --seed "
              + failures.get(0).seed());
    }
    return lines;
  }

  private int total(Family family, Function<Difference, Costs> side) {
    return seeds.stream().map(side).mapToInt(costs -> costs.total(family)).sum();
  }

  private static String row(Object cost, Object before, Object after) {
    return String.format(Locale.ROOT, "%-11s %10.10s %10s", cost, before, after);
  }

  /**
   * A seed with two incidents joins the group of either, if a seed with one incident has begun it.
   */
  private static Map<String, List<Difference>> byKind(List<Difference> seeds) {
    Map<String, List<Difference>> groups = new TreeMap<>();
    for (Difference seed :
        seeds.stream().sorted(Comparator.comparingInt(each -> each.kinds().size())).toList()) {
      List<String> kinds = seed.kinds().stream().map(Kind::toString).toList();
      add(
          groups,
          kinds.stream().filter(groups::containsKey).findFirst().orElse(String.join(" | ", kinds)),
          seed);
    }
    return groups;
  }

  private static void add(Map<String, List<Difference>> groups, String kind, Difference seed) {
    groups.computeIfAbsent(kind, _ -> new ArrayList<>()).add(seed);
  }

  private static void list(
      String verdict, Map<String, List<Difference>> groups, List<String> lines) {
    for (Map.Entry<String, List<Difference>> group : mostFirst(groups).toList()) {
      lines.add("");
      lines.add(heading(verdict, group));
      group.getValue().forEach(seed -> lines.add("  " + seed));
    }
  }

  private static Stream<Map.Entry<String, List<Difference>>> mostFirst(
      Map<String, List<Difference>> groups) {
    return groups.entrySet().stream()
        .sorted(Comparator.comparingInt(group -> -group.getValue().size()));
  }

  private static String heading(String verdict, Map.Entry<String, List<Difference>> group) {
    return verdict + " " + group.getKey() + " (" + group.getValue().size() + ")";
  }
}
