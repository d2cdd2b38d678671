package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.cib.DroppedStops;
import io.pacekeeper.core.cib.RestartRequests;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Cleans up the administrators' requests when the DC has nothing else to write:
 *
 * <ul>
 *   <li>Removes expired claims (requests such as a pause) and location constraints, which already
 *       have no effect.
 *   <li>Removes a restart request once its resource has stopped, so that the resource starts again.
 *   <li>Flags the requests to stop a resource that is no longer declared, so that the status can
 *       warn if the resource returns ({@link DroppedStops}). The resource cannot return before the
 *       flag is set, because the DC finishes this cleanup before it puts new declarations in force.
 * </ul>
 *
 * <p>Each write is a compare-and-set, so a concurrent change by an administrator wins.
 */
final class ExpiryCleanup {
  private ExpiryCleanup() {}

  /** Returns the writes that remove what has expired; none if nothing has. */
  static List<Transaction.Step> steps(
      Documents documents, Draft draft, boolean resting, Instant now) {
    List<Transaction.Step> steps = new ArrayList<>();
    Stored stored = documents.get(DocumentKey.DIRECTIVES);
    DirectivesDocument directives = stored == null ? null : stored.as(DirectivesDocument.class);
    if (stored != null && directives != null) {
      DirectivesDocument left =
          RestartRequests.withoutFinished(
              directives.without(now), draft.input().nodes().values(), resting);
      Stored config = documents.get(DocumentKey.CONFIG);
      if (config != null && config.document() instanceof ConfigDocument read) {
        DirectivesDocument marked = DroppedStops.marked(read, left);
        if (!marked.equals(left)) {
          // Commit only if config is unchanged. An administrator may have created and disabled a
          // resource since config was read. That resource is missing from the old config, so its
          // request would be flagged by mistake.
          steps.add(new Transaction.Check(DocumentKey.CONFIG, config.version()));
          left = marked;
        }
      }
      if (!left.equals(directives)) {
        steps.add(new Transaction.Set(DocumentKey.DIRECTIVES, stored.version(), left));
      }
    }
    for (Stored said : documents.all(Kind.NODE)) {
      NodeDocument node = said.as(NodeDocument.class);
      if (node != null && !node.without(now).equals(node)) {
        steps.add(new Transaction.Set(said.key(), said.version(), node.without(now)));
      }
    }
    return steps;
  }
}
