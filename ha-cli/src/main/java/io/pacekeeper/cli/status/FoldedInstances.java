package io.pacekeeper.cli.status;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterHistory.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Shortens a history for people, so that the moves of many shards do not hide the other events. */
final class FoldedInstances {
  /** A move that is ordered in two steps has its reason in the second event. */
  private static final int SHOWN = 2;

  private FoldedInstances() {}

  /**
   * In each row of moves and transitions, sums up all but the first events of a resource's
   * instances.
   */
  static List<Event> of(List<Event> events) {
    List<Event> lines = new ArrayList<>();
    ListMultimap<String, Event> row = LinkedListMultimap.create();
    for (Event event : events) {
      String name = event.resource();
      if (!event.kind().equals("move") && !event.kind().equals("transition")) {
        endRow(row, lines);
      } else if (name != null && InstanceName.isNumbered(name)) {
        String resource = InstanceName.resource(name);
        row.put(resource, event);
        if (row.get(resource).size() > SHOWN) {
          continue;
        }
      }
      lines.add(event);
    }
    endRow(row, lines);
    lines.sort(Comparator.comparing(Event::at));
    return lines;
  }

  private static void endRow(ListMultimap<String, Event> row, List<Event> lines) {
    for (String resource : row.keySet()) {
      int hidden = row.get(resource).size() - SHOWN;
      Event last = Iterables.getLast(row.get(resource));
      if (hidden == 1) {
        lines.add(last);
      } else if (hidden > 1) {
        String text =
            "%s more events of the instances of %s until here: add --resource %s to see them"
                .formatted(hidden, resource, resource);
        lines.add(new Event(last.at(), last.kind(), last.by(), null, resource, 0, text));
      }
    }
    row.clear();
  }
}
