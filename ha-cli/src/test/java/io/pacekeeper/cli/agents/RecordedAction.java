package io.pacekeeper.cli.agents;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One line of the agent Recorder: an action, with its variables and the answers of the tools. */
record RecordedAction(String host, String name, Map<String, String> facts) {
  /** Returns the actions of each event, host by host: different hosts act in parallel. */
  static Map<String, List<RecordedAction>> byEvent(List<String> lines) {
    Map<String, List<RecordedAction>> events = new LinkedHashMap<>();
    List<RecordedAction> actions = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith("# ")) {
        actions = events.computeIfAbsent(line.substring(2), event -> new ArrayList<>());
      } else {
        actions.add(of(line));
      }
    }
    events.values().forEach(all -> all.sort(Comparator.comparing(RecordedAction::host)));
    return events;
  }

  private static RecordedAction of(String line) {
    String[] parts = line.split("[ ;]", 3);
    Map<String, String> facts =
        new TreeMap<>(
            Splitter.on(';').withKeyValueSeparator(Splitter.on('=').limit(2)).split(parts[2]));
    // The order within a list means nothing, but agents know an empty one by its space.
    facts.replaceAll((name, value) -> value.isBlank() ? value : String.join(" ", words(value)));
    return new RecordedAction(parts[0], parts[1], facts);
  }

  private static List<String> words(String text) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(text).stream().sorted().toList();
  }

  /** Returns the hosts that an election asks: those that are active once the transition is done. */
  List<String> voters() {
    List<String> voters = new ArrayList<>(list("active"));
    voters.addAll(list("start"));
    list("stop").forEach(voters::remove);
    return voters.stream().sorted().toList();
  }

  private List<String> list(String which) {
    return words(facts.getOrDefault("notify_" + which + "_uname", ""));
  }
}
