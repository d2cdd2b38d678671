package io.pacekeeper.core.scheduler;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the resources, groups and nodes of a {@link RandomCluster} names that look like patterns,
 * like each other, or like parts of Pacemaker's keys. The names keep their order, which breaks
 * ties.
 */
final class AwkwardNames {
  private static final Pattern PLAIN = Pattern.compile("\\b(r\\d[a-z]?|node\\d)\\b");

  /** Neighbours are easily confused, so a cluster takes its names from one stretch of this. */
  private static final List<String> RESOURCES =
      sorted(
          "A A-clone A.clone a a-0 a-clone a.0 a.clone a_0 a_last_failure_0 a_migrate_to_0"
              + " a_monitor_0 a_notify_start_0 a_running_0 a_start a_start_0 a_stop_0 a_stopped_0"
              + " default m-e m.. m.e m_e notify notify-a notify_ promote quorum quorum.a");

  private static final List<String> NODES =
      sorted("HOST Host host host-a host.a host_a host_notify_a host_stop_0 quorum");

  private final Map<String, String> names = new HashMap<>();

  /** Chooses a name for each plain one in these lines. */
  AwkwardNames(List<String> lines, long seed) {
    Random random = new Random(seed);
    List<String> plain =
        PLAIN
            .matcher(String.join("\n", lines))
            .results()
            .map(match -> match.group())
            .distinct()
            .sorted()
            .toList();
    choose(plain.stream().filter(name -> name.startsWith("r")).toList(), RESOURCES, random);
    choose(plain.stream().filter(name -> name.startsWith("n")).toList(), NODES, random);
  }

  private static List<String> sorted(String words) {
    return Pattern.compile(" ").splitAsStream(words).sorted().toList();
  }

  private void choose(List<String> plain, List<String> awkward, Random random) {
    int length = Math.min(awkward.size(), plain.size() + random.nextInt(4));
    int from = random.nextInt(awkward.size() - length + 1);
    List<String> chosen = new ArrayList<>(awkward.subList(from, from + length));
    Collections.shuffle(chosen, random);
    chosen = chosen.stream().limit(plain.size()).sorted().toList();
    for (int i = 0; i < plain.size(); i++) {
      names.put(plain.get(i), chosen.get(i));
    }
  }

  /** Returns a text with the awkward names in place of the plain ones. */
  String in(String text) {
    return PLAIN
        .matcher(text)
        .replaceAll(
            match -> Matcher.quoteReplacement(names.getOrDefault(match.group(), match.group())));
  }
}
