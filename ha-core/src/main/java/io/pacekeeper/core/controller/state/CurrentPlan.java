package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A succession plan that is not known to be void. The store has the last word. */
public record CurrentPlan(Stored stored, PlanDocument plan) {
  /** Returns the plan for the end of an incarnation, or null if it has none. */
  public static @Nullable CurrentPlan of(
      ClusterDocuments documents, ReadState reads, String node, String incarnation) {
    Stored stored = documents.get(DocumentKey.plan(node));
    if (stored == null
        || !(stored.document() instanceof PlanDocument plan)
        || !plan.isFor(incarnation, documents.wall())) {
      return null;
    }
    for (Map.Entry<DocumentKey, Integer> version : plan.basis().entrySet()) {
      Stored read = documents.get(version.getKey());
      // Versions begin again in a document that was deleted and created.
      boolean same =
          read != null
              && read.version() == version.getValue()
              && read.modified() < stored.modified();
      if (!same && reads.interest().includes(version.getKey())) {
        return null;
      }
    }
    return new CurrentPlan(stored, plan);
  }

  /**
   * Returns the steps that void every plan, for the transaction in which a node creates its member
   * document again. That document begins with version 0 each time, so no plan would notice it. All
   * plans also compare the node's report, and these steps write that again as it is.
   */
  public static List<Transaction.Step> voidAll(NodeIdentity self, Documents documents) {
    Stored report = documents.get(self.reportKey);
    Document content = report == null ? null : report.document();
    // A report that is missing or unreadable has voided them already.
    return content == null
        ? List.of()
        : List.of(Transaction.write(self.reportKey, report, content));
  }

  /** Returns the steps that go before those that end the lease. */
  public List<Transaction.Step> steps() {
    return plan.steps(stored);
  }
}
