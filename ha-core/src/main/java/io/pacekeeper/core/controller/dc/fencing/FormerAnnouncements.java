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
 * What former DCs have announced about the nodes. They do not write that down, but a DC announces
 * what it has read before it writes. So whatever is older than the last transaction of a DC has
 * been announced, and the rest is left to the next DC, first of all the end of the former one.
 */
final class FormerAnnouncements {
  /**
   * What was announced about a node.
   *
   * @param membership how it took part
   * @param incarnation the incarnation that did, or null if none is known
   */
  record Announced(Membership membership, @Nullable String incarnation) {
    static final Announced NOTHING = new Announced(Membership.OFFLINE, null);
  }

  private final Documents documents;

  /** The store's number of the last transaction of a former DC, 0 if there is none. */
  private final long lastWrite;

  /** Reads what there is of former DCs. This node must not have written anything as DC yet. */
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

  /** Returns what was announced about a node. */
  Announced about(String node) {
    Stored stored = documents.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      return Announced.NOTHING;
    }
    String incarnation = lease.incarnation();
    if (lease.state().isOver()) {
      // If all nodes had left, there is nobody whom it would tell anything new.
      boolean news = lease.state() != LeaseDocument.State.RELEASED || stored.modified() > began();
      // The end of a node was announced before it was forgotten or deleted with its report.
      return news && isLater(stored) && documents.has(DocumentKey.report(node))
          ? new Announced(Membership.ONLINE, incarnation)
          : Announced.NOTHING;
    }
    OrdersDocument orders = documents.get(DocumentKey.orders(node), OrdersDocument.class);
    boolean ordered = orders != null && orders.incarnation().equals(incarnation);
    Stored member = documents.get(DocumentKey.member(node));
    return ordered || (member != null && member.created() <= lastWrite)
        ? new Announced(Membership.ONLINE, incarnation)
        : formerLife(node, incarnation);
  }

  /** Returns whether a node that has joined since then had died since then, too. */
  private Announced formerLife(String node, String incarnation) {
    Stored stored = documents.get(DocumentKey.fencing(node));
    FencingDocument fencing = stored == null ? null : stored.as(FencingDocument.class);
    if (stored == null || fencing == null || !isLater(stored)) {
      return Announced.NOTHING;
    }
    List<Confirmation> deaths = fencing.confirmations();
    String last = deaths.isEmpty() ? incarnation : deaths.get(deaths.size() - 1).incarnation();
    return last.equals(incarnation) ? Announced.NOTHING : new Announced(Membership.ONLINE, last);
  }

  private boolean isLater(Stored stored) {
    return lastWrite > 0 && stored.modified() > lastWrite;
  }

  /** Returns the store's number of the transaction in which the first of today's members joined. */
  private long began() {
    return documents.all(Kind.MEMBER).stream()
        .mapToLong(Stored::created)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
