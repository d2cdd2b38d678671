package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.MoveEntry;
import io.pacekeeper.core.document.NotedMove;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a running instance came to its current node.
 *
 * @param from the node that the instance came from; null if it did not move, or if the history no
 *     longer has the move
 * @param reason why the instance left that node, as recorded in the history; empty if {@code from}
 *     is null
 */
record Arrival(String node, Instant since, @Nullable String from, String reason) {
  /** Returns how an instance came to its node, or null if it runs on no node or on several. */
  static @Nullable Arrival of(DocumentSet documents, Cib cib, String name) {
    Arrival found = null;
    for (NodeState node : cib.nodes().values()) {
      ResourceState state = node.resource(name);
      Instant since = state.since();
      if (state.phase() == ResourceState.Phase.STARTED && since != null) {
        if (found != null) {
          return null;
        }
        String entry =
            ActivationReasons.of(documents.get(DocumentKey.HISTORY, HistoryDocument.class))
                .moves()
                .getOrDefault(new ActivationReasons.Move(state.token(), name), "");
        MoveEntry move = MoveEntry.parse(entry);
        found =
            move != null
                ? new Arrival(node.name(), since, move.from(), move.reason())
                : new Arrival(node.name(), since, null, "");
      }
    }
    return found;
  }

  /**
   * Returns whether the instance may have started after an operator's request at the given time,
   * allowing for clocks that differ.
   */
  boolean mayFollow(Instant request) {
    return since.plus(NotedMove.CLOCK_SKEW).isAfter(request);
  }
}
