package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.controller.dc.HistoryWriter.Note;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.node.OpenRuns;
import io.pacekeeper.core.runs.DepartedNode;
import io.pacekeeper.core.runs.RunLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Copies the logs of nodes that have gone into the history, where they outlive the reports. */
final class Departures {
  /** How many runs and stops are kept in all. Each node has an entry, which bounds their number. */
  private static final int ROOM = 300;

  private Departures() {}

  /** Returns the next history with the logs of the nodes that its new entries say have gone. */
  static HistoryDocument addTo(
      HistoryDocument history, HistoryDocument before, List<Note> notes, Documents documents) {
    Map<String, Instant> gone = new LinkedHashMap<>();
    for (Note note : notes) {
      String node = note.node();
      if (node != null
          && (note.kind() == Kind.FENCING
              || (note.kind() == Kind.NODE && isOver(node, documents)))) {
        gone.put(node, note.at());
      }
    }
    List<DepartedNode> all = new ArrayList<>(history.departed());
    gone.forEach(
        (node, at) -> {
          RunLog log = OpenRuns.close(documents, node, true, at);
          if (log != null) {
            all.removeIf(one -> one.node().equals(node) && one.log().begun().equals(log.begun()));
            all.add(new DepartedNode(node, at, log.bounded()));
          } else if (!documents.has(DocumentKey.report(node))) {
            // The node is removed. A copy that was up to date still is.
            Instant last = before.lastSeen().get(node);
            all.replaceAll(
                one ->
                    one.node().equals(node) && one.at().equals(last)
                        ? new DepartedNode(node, at, one.log())
                        : one);
          }
        });
    // Not by time alone: the clock of an earlier DC may have been far ahead.
    Instant beginning = history.entries().get(0).at();
    Set<String> named = history.lastSeen().keySet();
    all.removeIf(one -> one.at().isBefore(beginning) || !named.contains(one.node()));
    int size = all.stream().mapToInt(Departures::size).sum();
    for (int i = 0; size > ROOM; i++) {
      DepartedNode oldest = all.get(i);
      size -= size(oldest);
      RunLog emptied = new RunLog(oldest.log().begun(), oldest.at(), List.of(), List.of(), null);
      all.set(i, new DepartedNode(oldest.node(), oldest.at(), emptied));
    }
    return new HistoryDocument(history.entries(), all);
  }

  private static int size(DepartedNode one) {
    return one.log().runs().size() + one.log().leaseStops().size();
  }

  private static boolean isOver(String node, Documents documents) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease == null || lease.state().isOver();
  }
}
