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
 * Removes claims and location constraints that have expired, when the DC has nothing else to write.
 * They have no effect any more, removed or not. It also ends the requests to restart whose stop is
 * over, so that their resources start again, and marks the claims that have outlived their
 * resources. The DC changes no declarations before that, so it sees each drop. Each write compares
 * versions, so that a change by an administrator wins.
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
          // An administrator may have created a resource and disabled it since config was read.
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
