package io.pacekeeper.core.controller.engine;

import com.google.common.collect.Iterables;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.StoreRollback.NewTimeline;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.promise.OutageLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the transaction that writes a {@link StoreRollback}, which tells all nodes that the store
 * has lost confirmed writes. The mark is written whatever the cluster's feature set is, because a
 * restored backup may have an older feature set than the running nodes.
 */
public final class RollbackRecorder {
  private final String writer;
  private final Documents documents;
  private final @Nullable ConfigDocument config;

  RollbackRecorder(String writer, Documents documents, @Nullable ConfigDocument config) {
    this.writer = writer;
    this.documents = documents;
    this.config = config;
  }

  /**
   * Returns the steps for a store that has noticed the loss itself, or none if no cluster lives in
   * it. A node that remembers a higher term or a longer lease marks it again.
   *
   * @param newTimeline whether the whole database went back, and is still the same one
   * @param waited for how long it is certain that no lease has been renewed
   */
  public static List<Transaction.Step> of(
      String writer, List<Stored> all, boolean newTimeline, Duration waited, Instant now) {
    DocumentCache read = new DocumentCache();
    all.forEach(read::put);
    if (!read.has(DocumentKey.CONFIG) && !read.has(DocumentKey.TERM)) {
      return List.of();
    }
    RollbackRecorder recorder =
        new RollbackRecorder(writer, read, read.get(DocumentKey.CONFIG, ConfigDocument.class));
    return recorder.steps(0, recorder.hold(Duration.ZERO, null), newTimeline, waited, now);
  }

  /** Returns how long any lease may last with its promises. */
  Duration hold(Duration knownMaxLease, @Nullable PeerEndpoint peer) {
    Duration longest =
        longer(knownMaxLease, OutageLimits.maxLease(writer, config, documents, peer));
    for (Stored trace :
        Iterables.concat(
            documents.all(DocumentKey.Kind.REPORT), documents.all(DocumentKey.Kind.ORDERS))) {
      longest = LeaseObservation.maxLeaseOf(trace.key().node(), longest, documents::get);
    }
    return longest.plus(longest.dividedBy(10));
  }

  List<Transaction.Step> steps(
      long knownTerm, Duration hold, boolean newTimeline, Duration waited, Instant now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    TermDocument before = term == null ? new TermDocument(1, writer, "") : term;
    long above = StoreRollback.termAbove(Math.max(knownTerm, before.term()), now);
    StoreRollback former = before.restored();
    NewTimeline timeline =
        newTimeline ? new NewTimeline(former == null ? null : former.apartAt()) : null;
    // The store was wiped if this node has seen a DC, but the term and all election records are
    // gone.
    boolean wiped =
        knownTerm > 0 && term == null && documents.all(DocumentKey.Kind.ELECTED).isEmpty();
    Instant wipedBefore = former == null ? null : former.wipedAt();
    StoreRollback rollback =
        new StoreRollback(
                now.minus(waited),
                Math.min(above, TermDocument.MAX_TERM - 1),
                longer(hold, before.hold()),
                timeline)
            .withWaited(waited)
            .withWipedAt(wiped ? now : wipedBefore);
    List<Transaction.Step> steps = new ArrayList<>();
    steps.add(
        Transaction.write(
            DocumentKey.TERM,
            documents.get(DocumentKey.TERM),
            TermDocument.ofNobody(before.node(), rollback)));
    documents.all(DocumentKey.Kind.LEASE).forEach(lease -> steps.addAll(ending(lease, rollback)));
    return steps;
  }

  /** Returns the steps after which a lease cannot be renewed, and no outdated orders count. */
  private List<Transaction.Step> ending(Stored stored, StoreRollback rollback) {
    if (!(stored.document() instanceof LeaseDocument lease)) {
      return List.of();
    }
    String node = stored.key().node();
    if (lease.state().isOver()) {
      // Beside an older lease, the others would count as new names that replace its node.
      return documents.has(DocumentKey.report(node)) ? replacing(stored, lease) : List.of();
    }
    List<Transaction.Step> steps =
        new ArrayList<>(replacing(stored, rest(lease, rollback.waited())));
    DocumentKey orders = DocumentKey.orders(node);
    steps.add(
        Transaction.write(
            orders,
            documents.get(orders),
            OrdersDocument.lost(lease.incarnation(), rollback.term())));
    return steps;
  }

  /** Observers need not wait again for the time that has passed, unless peers may promise more. */
  private static LeaseDocument rest(LeaseDocument lease, Duration passed) {
    Duration left = longer(lease.length().minus(passed), Duration.ofMillis(1));
    return new LeaseDocument(
        LeaseDocument.State.ENDING,
        lease.incarnation(),
        lease.witnesses().isEmpty() ? left : lease.length(),
        lease.margin(),
        lease.host(),
        lease.replacedBy(),
        /* renewed= */ 0,
        lease.witnesses(),
        lease.declared(),
        /* hints= */ FencingHints.NONE);
  }

  /**
   * Creates a lease anew, because its next version may be the lost one that its holder compares.
   */
  private static List<Transaction.Step> replacing(Stored stored, LeaseDocument lease) {
    return List.of(
        new Transaction.Delete(stored.key(), stored.version()),
        new Transaction.Create(stored.key(), lease));
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
