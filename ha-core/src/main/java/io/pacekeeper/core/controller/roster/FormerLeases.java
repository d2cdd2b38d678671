package io.pacekeeper.core.controller.roster;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Finds the documents of forgotten or removed nodes that the DC can delete: their leases and their
 * election records. {@code docs/design/lease.md} explains why that is safe.
 */
final class FormerLeases {
  /** The newest ones stay, because they tell {@link Headcount} which names are not new. */
  private static final int KEPT = 32;

  /** The rest is left to the next transaction. */
  private static final int MAX_STEPS = 500;

  /**
   * How long the DC waits between seeing a lease end and deleting it. The node's last report may
   * reach the DC after the end of the lease does. If the DC read that report and found no lease, it
   * would conclude that the node had crashed.
   */
  private static final long SETTLING = Duration.ofSeconds(10).toNanos();

  /** The leases that had ended by this transaction have been known as over for long enough. */
  private long settled = -1;

  /** The same will hold for those up to this one, at that time. */
  private long settling = -1;

  private long settlesAtNanos = Long.MAX_VALUE;

  /**
   * Returns the steps that delete them.
   *
   * @param listed the nodes that the cluster lists
   */
  List<Transaction.Step> deletions(Documents documents, Set<String> listed, Moment now) {
    settle(documents.all(Kind.LEASE), now);
    List<Stored> needless = new ArrayList<>();
    if (documents.all(Kind.LEASE).size() > KEPT) {
      List<Stored> former = new ArrayList<>(documents.all(Kind.LEASE));
      former.removeIf(lease -> !isAllThatIsLeft(documents, lease, listed));
      former.sort(Comparator.comparingLong(Stored::modified));
      needless.addAll(former.subList(0, Math.max(0, former.size() - KEPT)));
      needless.removeIf(lease -> lease.modified() > settled);
    }
    // These follow their lease. So does a declaration that a late write has brought back.
    for (Kind kind : List.of(Kind.ELECTED, Kind.DECLARED)) {
      for (Stored stored : documents.all(kind)) {
        String node = stored.key().node();
        if (!listed.contains(node)
            && !documents.has(DocumentKey.lease(node))
            && !hasHighestTerm(documents, stored)) {
          needless.add(stored);
        }
      }
    }
    return needless.stream()
        .limit(MAX_STEPS)
        .<Transaction.Step>map(stored -> new Transaction.Delete(stored.key(), stored.version()))
        .toList();
  }

  private void settle(Collection<Stored> leases, Moment now) {
    if (settling > settled && now.nanos() - settlesAtNanos < 0) {
      return;
    }
    settled = settling;
    settlesAtNanos = Long.MAX_VALUE;
    if (leases.size() <= KEPT) {
      return;
    }
    long newest =
        leases.stream().filter(FormerLeases::isOver).mapToLong(Stored::modified).max().orElse(-1);
    if (newest > settled) {
      settling = newest;
      settlesAtNanos = now.nanos() + SETTLING;
    }
  }

  /** Returns when more leases may be deleted, though nothing else has changed. */
  long wakeAtNanos() {
    return settlesAtNanos;
  }

  private static boolean isOver(Stored stored) {
    return stored.document() instanceof LeaseDocument lease && lease.state().isOver();
  }

  private static boolean isAllThatIsLeft(Documents documents, Stored stored, Set<String> listed) {
    String node = stored.key().node();
    LeaseDocument lease = stored.as(LeaseDocument.class);
    return lease != null
        && lease.state().isOver()
        && !listed.contains(node)
        && !documents.has(DocumentKey.host(node))
        && Kind.TRACES.stream().noneMatch(kind -> documents.has(new DocumentKey(kind, node)))
        // Otherwise its replacement could replace a second node.
        && (lease.replacedBy() == null || !listed.contains(lease.replacedBy()));
  }

  /** The DC's own record keeps its term. A higher one is left from a term that was deleted. */
  private static boolean hasHighestTerm(Documents documents, Stored stored) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    return stored.document() instanceof ElectedDocument elected
        && (term == null || elected.term() > term.term());
  }
}
