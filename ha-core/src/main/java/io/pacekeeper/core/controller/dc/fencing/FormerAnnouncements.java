package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.dc.orders.UsedPlans;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out which membership events former DCs have published, so that a new DC neither repeats nor
 * omits an event. DCs do not store what they publish, but a DC publishes what it has read before
 * its next write. So every change that is older than the last transaction of a DC has been
 * published, and the new DC publishes the rest. For example, the death of the former DC is newer
 * than that DC's last transaction, so the new DC announces the death.
 */
final class FormerAnnouncements {
  /**
   * The state of a node that listeners were last told.
   *
   * @param membership the node's announced membership
   * @param incarnation the incarnation that had this membership, or null if unknown
   */
  record Announced(Membership membership, @Nullable String incarnation) {
    static final Announced NOTHING = new Announced(Membership.OFFLINE, null);
  }

  private final Documents documents;

  /** The store's number of the last transaction of a former DC, 0 if there is none. */
  private final long lastWrite;

  /**
   * Finds the last transaction of a former DC in the documents. This node must not have written
   * anything as DC yet.
   */
  FormerAnnouncements(Documents documents) {
    this.documents = documents;
    Stored history = documents.get(DocumentKey.HISTORY);
    Set<Long> copied = UsedPlans.transactions(documents);
    lastWrite =
        Stream.concat(Stream.ofNullable(history), documents.all(Kind.ORDERS).stream())
            .mapToLong(Stored::modified)
            .filter(transaction -> !copied.contains(transaction))
            .max()
            .orElse(0);
  }

  /** Returns the membership and incarnation of a node that former DCs announced last. */
  Announced about(String node) {
    Stored stored = documents.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      return Announced.NOTHING;
    }
    String incarnation = lease.incarnation();
    if (lease.state().isOver()) {
      // A clean leave is announced only if a current member had joined by then. If all nodes had
      // left, no listener has known the node as online.
      boolean news =
          lease.state() != LeaseDocument.State.RELEASED
              || stored.modified() > oldestJoinTransaction();
      // A node without a report has been forgotten or deleted, and its end was announced before the
      // report was removed.
      return news && isAfterLastDcWrite(stored) && documents.has(DocumentKey.report(node))
          ? new Announced(Membership.ONLINE, incarnation)
          : Announced.NOTHING;
    }
    OrdersDocument orders = documents.get(DocumentKey.orders(node), OrdersDocument.class);
    boolean ordered = orders != null && orders.incarnation().equals(incarnation);
    Stored member = documents.get(DocumentKey.member(node));
    return ordered || (member != null && member.created() <= lastWrite)
        ? new Announced(Membership.ONLINE, incarnation)
        : formerIncarnation(node, incarnation);
  }

  /**
   * Handles a node that has joined after the last write of a former DC. If the node's previous
   * incarnation was confirmed dead after that write too, returns that incarnation as online, so
   * that its death is still announced.
   */
  private Announced formerIncarnation(String node, String incarnation) {
    Stored stored = documents.get(DocumentKey.fencing(node));
    FencingDocument fencing = stored == null ? null : stored.as(FencingDocument.class);
    if (stored == null || fencing == null || !isAfterLastDcWrite(stored)) {
      return Announced.NOTHING;
    }
    List<Confirmation> deaths = fencing.confirmations();
    String last = deaths.isEmpty() ? incarnation : deaths.get(deaths.size() - 1).incarnation();
    return last.equals(incarnation) ? Announced.NOTHING : new Announced(Membership.ONLINE, last);
  }

  private boolean isAfterLastDcWrite(Stored stored) {
    return lastWrite > 0 && stored.modified() > lastWrite;
  }

  /** Returns the store's number of the transaction in which the oldest current member joined. */
  private long oldestJoinTransaction() {
    return documents.all(Kind.MEMBER).stream()
        .mapToLong(Stored::created)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
