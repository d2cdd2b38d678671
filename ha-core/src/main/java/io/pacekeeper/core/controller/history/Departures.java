package io.pacekeeper.core.controller.history;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Ordering;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.DepartedNode;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.node.OpenActivations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Copies the logs of nodes that have gone into the history, where they outlive the reports. */
final class Departures {
  /** How many runs and stops are kept in all. The entries bound the number of logs. */
  private static final int ROOM = 300;

  private Departures() {}

  /** Returns the next history with the logs of the nodes that have gone. */
  static HistoryDocument addTo(
      HistoryDocument history, HistoryDocument before, List<Note> notes, Documents documents) {
    Set<String> gone = gone(history, notes, documents);
    // A history that has only actions has no entry that would give the time.
    if (history.entries().isEmpty() || (gone.isEmpty() && history.departed().isEmpty())) {
      return history;
    }
    Instant now = Iterables.getLast(history.entries()).at();
    Map<String, Instant> named = history.lastSeen();
    // The clock of the DC that has named a node may be ahead.
    Function<String, Instant> latest =
        node -> Ordering.<Instant>natural().max(now, named.getOrDefault(node, now));
    Set<String> outdated = before.withoutLastLog();
    List<DepartedNode> all = new ArrayList<>(history.departed());
    for (String node : gone) {
      Instant at = latest.apply(node);
      ActivationLog log = OpenActivations.close(documents, node, true, at);
      int last = Iterables.indexOf(Lists.reverse(all), one -> one.node().equals(node));
      if (log != null) {
        all.removeIf(one -> one.node().equals(node) && one.log().begun().equals(log.begun()));
        all.add(new DepartedNode(node, at, log.bounded()));
      } else if (last >= 0 && !outdated.contains(node)) {
        // The node is removed. A copy that was up to date still is.
        all.add(new DepartedNode(node, at, Lists.reverse(all).remove(last).log()));
      } else {
        all.add(unknown(node, at, at));
      }
    }
    // Not by time alone: the clock of an earlier DC may have been far ahead.
    Instant beginning = history.entries().get(0).at();
    all.replaceAll(one ->
        named.containsKey(one.node()) && one.at().isAfter(latest.apply(one.node()))
            ? new DepartedNode(one.node(), latest.apply(one.node()), one.log())
            : one);
    all.removeIf(one -> one.at().isBefore(beginning) || one.at().isAfter(latest.apply(one.node())));
    int size = all.stream().mapToInt(Departures::size).sum();
    for (int i = 0; size > ROOM; i++) {
      DepartedNode oldest = all.get(i);
      size -= size(oldest);
      all.set(i, unknown(oldest.node(), oldest.log().begun(), oldest.at()));
    }
    return new HistoryDocument(history.entries(), all, history.actions());
  }

  /**
   * Returns the nodes whose end the new entries tell, and those whose end no DC has seen, such as
   * the last one to leave.
   */
  private static Set<String> gone(HistoryDocument history, List<Note> notes, Documents documents) {
    Set<String> gone = history.withoutLastLog();
    gone.removeIf(node -> !isOver(node, documents));
    for (Note note : notes) {
      String node = note.node();
      if (node == null || (note.kind() != Kind.FENCING && note.kind() != Kind.NODE)) {
        continue;
      }
      if (note.kind() == Kind.FENCING || isOver(node, documents)) {
        gone.add(node);
      } else {
        gone.remove(node); // It is back already.
      }
    }
    return gone;
  }

  /** Returns a record that says only that the node may have run anything until a time. */
  private static DepartedNode unknown(String node, Instant begun, Instant at) {
    return new DepartedNode(node, at, new ActivationLog(begun, at, at, List.of(), List.of(), null));
  }

  private static int size(DepartedNode one) {
    return one.log().activations().size() + one.log().leaseStops().size();
  }

  private static boolean isOver(String node, Documents documents) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease == null || lease.state().isOver();
  }
}
