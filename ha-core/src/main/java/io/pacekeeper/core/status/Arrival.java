package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How an instance that runs on one node has come there.
 *
 * @param from the node that it has left; null if it did not move, or the history has forgotten that
 * @param reason why it has left that node, in the words of that time; empty without such a node
 */
record Arrival(String node, Instant since, @Nullable String from, String reason) {
  private static final Pattern MOVE =
      Pattern.compile("\\S+ moves from (\\S+) to \\S+ in transition \\S+: (.*)", Pattern.DOTALL);

  /** Returns null unless exactly one node runs the instance. */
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
        Matcher move = MOVE.matcher(entry);
        found =
            move.matches()
                ? new Arrival(node.name(), since, move.group(1), move.group(2))
                : new Arrival(node.name(), since, null, "");
      }
    }
    return found;
  }

  /** Returns whether it may have come after what an operator did at this time. */
  boolean mayFollow(Instant request) {
    return since.plus(NotedMove.CLOCK_SKEW).isAfter(request);
  }
}
