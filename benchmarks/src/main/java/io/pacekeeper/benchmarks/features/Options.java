package io.pacekeeper.benchmarks.features;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The command line, which the head of the script describes. */
record Options(List<String> stores, List<Integer> sizes, Pattern rows, long seed, int repetitions) {
  private static final List<String> STORES = List.of("zookeeper", "postgresql", "testkit");

  static Options parse(List<String> args) {
    Map<String, String> values =
        new TreeMap<>(
            Map.of(
                "--stores", String.join(",", STORES),
                "--sizes", "10,100,1000",
                "--rows", ".",
                "--seed", "1",
                "--repetitions", "3"));
    for (int i = 0; i < args.size(); i += 2) {
      Preconditions.checkArgument(
          values.containsKey(args.get(i)) && i + 1 < args.size(),
          "the options are %s, each with a value, but there is '%s'",
          values.keySet(),
          args.get(i));
      values.put(args.get(i), args.get(i + 1));
    }
    Options options =
        new Options(
            list(values, "--stores"),
            list(values, "--sizes").stream().map(Integer::valueOf).distinct().sorted().toList(),
            Pattern.compile(value(values, "--rows")),
            Long.parseLong(value(values, "--seed")),
            Integer.parseInt(value(values, "--repetitions")));
    Preconditions.checkArgument(STORES.containsAll(options.stores), "the stores are %s", STORES);
    Preconditions.checkArgument(
        options.sizes.stream().allMatch(size -> size > 0 && size % 10 == 0),
        "each size must be a multiple of 10");
    Preconditions.checkArgument(options.repetitions > 0, "there must be at least one repetition");
    return options;
  }

  private static String value(Map<String, String> values, String name) {
    return Objects.requireNonNull(values.get(name));
  }

  private static List<String> list(Map<String, String> values, String name) {
    return Splitter.on(',').splitToList(value(values, name));
  }

  /** Returns the arguments that tell a node what to measure. */
  List<String> forNode() {
    return List.of(
        "--rows", rows.pattern(), "--seed", "" + seed, "--repetitions", "" + repetitions);
  }
}
