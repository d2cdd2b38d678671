package io.pacekeeper.web;

import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.core.status.FoldedInstances;
import io.pacekeeper.core.status.ServiceTimeline;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The cluster's history as the page shows it.
 *
 * @param beginning the time at which the page's timeline starts. Changes by operators may be listed
 *     in {@code events} even if they are older
 * @param omitted how many older events are left out; {@code pk history} shows them
 */
record Past(Instant beginning, List<Event> events, int omitted, Map<Instant, Integer> restarts) {
  /** The page shows at most this many events of each {@link Part}. */
  static final int ROOM = 150;

  /** The events of one part do not crowd out those of another. */
  private enum Part {
    CHANGES,
    RUNS,
    OTHERS
  }

  static Past of(ClusterHistory history, ServiceTimeline timeline) {
    List<Event> lines = FoldedInstances.of(history.events());
    Collection<List<Event>> kinds =
        lines.stream()
            .collect(
                Collectors.groupingBy(
                    event -> part(event, history), TreeMap::new, Collectors.toList()))
            .values();
    List<Event> shown =
        kinds.stream()
            .flatMap(all -> all.stream().skip(Math.max(0, all.size() - ROOM)))
            .sorted(Comparator.comparing(Event::at))
            .toList();
    return new Past(timeline.beginning(), shown, lines.size() - shown.size(), timeline.restarts());
  }

  private static Part part(Event event, ClusterHistory history) {
    if (history.runs().contains(event)) {
      return Part.RUNS;
    }
    return event.kind().equals("change") ? Part.CHANGES : Part.OTHERS;
  }
}
