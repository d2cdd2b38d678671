package io.pacekeeper.core.status;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterHistory.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Collapses the events of many shards into one line when the history is displayed, so that they do
 * not hide the other events.
 */
public final class FoldedInstances {
  /**
   * Up to this many events are shown separately. That is one more than the stop and the start of a
   * single move.
   */
  private static final int FEW = 3;

  private FoldedInstances() {}

  /**
   * Returns the events, with the events of each resource's shards collapsed into one line. Only
   * events of the kinds "move" and "transition" are collapsed. An event of any other kind ends the
   * line, and later events begin a new one.
   */
  public static List<Event> of(List<Event> events) {
    Set<String> sharded = InstanceName.numberedResources(events.stream().map(Event::resource));
    List<Event> lines = new ArrayList<>();
    ListMultimap<String, Event> row = LinkedListMultimap.create();
    for (Event event : events) {
      String name = event.resource();
      if (!isMove(event) && !event.kind().equals("transition")) {
        endRow(row, lines);
      } else if (name != null && sharded.contains(InstanceName.resource(name))) {
        row.put(InstanceName.resource(name), event);
        continue;
      }
      lines.add(event);
    }
    endRow(row, lines);
    lines.sort(Comparator.comparing(Event::at));
    return lines;
  }

  private static boolean isMove(Event event) {
    return event.kind().equals("move");
  }

  private static void endRow(ListMultimap<String, Event> row, List<Event> lines) {
    for (String resource : row.keySet()) {
      List<Event> all = row.get(resource);
      if (all.size() <= FEW) {
        lines.addAll(all);
        continue;
      }
      // Show a "move" event if there is one, because it gives a reason, and a "transition" event
      // does not.
      Event shown = all.stream().filter(FoldedInstances::isMove).findFirst().orElse(all.get(0));
      String text =
          "%s; and %s more events of the instances of %s until here: see pk history --resource %3$s"
              .formatted(shown.text(), all.size() - 1, resource);
      Event last = Iterables.getLast(all);
      lines.add(new Event(last.at(), shown.kind(), last.by(), null, resource, 0, text));
    }
    row.clear();
  }
}
