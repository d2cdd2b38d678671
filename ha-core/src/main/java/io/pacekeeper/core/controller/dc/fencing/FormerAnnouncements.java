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
 * Works out which events about joining and leaving nodes former DCs have published, so that a new
 * DC neither repeats nor omits an event. A DC does not store what it publishes, but it publishes
 * all changes that it has read before its next write. So a change that is older than the last write
 * of a former DC has been published, and the new DC publishes the rest. For example, the death of
 * the former DC is newer than that DC's last write, so the new DC announces the death.
 */
final class FormerAnnouncements {
  /**
   * What the event listeners were last told about a node.
   *
   * @param membership the announced state, such as online or offline
   * @param incarnation which join of the node the announcement was about (each join gets a new id),
   *     or null if unknown
   */
  record Announced(Membership membership, @Nullable String incarnation) {
    static final Announced NOTHING = new Announced(Membership.OFFLINE, null);
  }

  private final Documents documents;

  /**
   * The id of the last store transaction that a former DC committed; 0 if there is none. Later
   * transactions have higher ids.
   */
  private final long lastWrite;

  /**
   * Finds the last write of a former DC to the store, which separates the changes that listeners
   * have been told from those they have not. This node must not have written as DC yet, or its own
   * write would be found.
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

  /**
   * Returns what former DCs last told the event listeners about a node: whether the node is online
   * and, if so, the id that it got when it joined.
   */
  Announced about(String node) {
    Stored stored = documents.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      return Announced.NOTHING;
    }
    String incarnation = lease.incarnation();
    if (lease.state().isOver()) {
      // A node's death is always worth an event. A clean shutdown is worth one only if some current
      // member had joined before the shutdown, and so has seen the node online.
      boolean news =
          lease.state() != LeaseDocument.State.RELEASED
              || stored.modified() > oldestJoinTransaction();
      // The node is gone. If the listeners have yet to hear that, return ONLINE as the last state
      // that they know, so that the new DC announces the change. A node without a stored
      // report was removed from the cluster, and its departure is old news.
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
   * Returns what the event listeners last heard about a node that has just joined, and whose join
   * is not announced yet. Normally that is "offline". But if the node has crashed and restarted,
   * and the crash is not announced either, the listeners still believe that the old JVM is online.
   * The result then says so, which makes the caller announce the crash.
   */
  private Announced formerIncarnation(String node, String incarnation) {
    Stored stored = documents.get(DocumentKey.fencing(node));
    FencingDocument fencing = stored == null ? null : stored.as(FencingDocument.class);
    if (stored == null || fencing == null || !isAfterLastDcWrite(stored)) {
      return Announced.NOTHING;
    }
    List<Confirmation> deaths = fencing.confirmations();
    String last = deaths.isEmpty() ? incarnation : deaths.getLast().incarnation();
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
