package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A succession plan: the orders that the DC has decided in advance for the loss of a node. Whoever
 * ends the node's lease writes these orders in the same transaction. {@code docs/design/plans.md}
 * explains why that is safe.
 *
 * @param incarnation the incarnation of the node whose loss the plan covers
 * @param term the term of the DC that made the plan
 * @param number the number of the plan's orders
 * @param basis the version of each document that the decision was made from
 * @param orders the orders by node; empty once the plan was used
 * @param until when the plan expires, or null for never. After that time, the DC might decide
 *     differently even if no document has changed
 * @param forLeave whether the node may also use the plan for a clean shutdown, in which it stops
 *     all its resources at once
 */
public record PlanDocument(
    String incarnation,
    TermDocument term,
    OrderNumber number,
    SortedMap<DocumentKey, Integer> basis,
    SortedMap<String, OrdersDocument> orders,
    @Nullable Instant until,
    boolean forLeave)
    implements Document {

  public PlanDocument {
    basis = ImmutableSortedMap.copyOfSorted(basis);
    orders = ImmutableSortedMap.copyOfSorted(orders);
    for (String node : orders.keySet()) {
      version(basis, DocumentKey.TERM);
      version(basis, DocumentKey.elected(term.node()));
      version(basis, DocumentKey.orders(node));
    }
    for (DocumentKey key : basis.keySet()) {
      version(basis, key);
    }
  }

  private static int version(Map<DocumentKey, Integer> basis, DocumentKey key) {
    Integer version = basis.get(key);
    // To ZooKeeper a negative version means any.
    if (version == null || version < 0) {
      throw new IllegalArgumentException("the plan names no version of " + key);
    }
    return version;
  }

  public boolean isUsed() {
    return orders.isEmpty();
  }

  /** Returns whether the plan may be tried when this incarnation ends. */
  public boolean isFor(String ended, Instant now) {
    return !isUsed() && incarnation.equals(ended) && (until == null || now.isBefore(until));
  }

  /**
   * Returns the steps that use the plan. They must be in the transaction that ends the lease, and
   * should come first: watches fire in the order of the steps, so the survivors then read their
   * orders early.
   *
   * @param stored this plan as it was read
   */
  public List<Transaction.Step> steps(Stored stored) {
    Map<DocumentKey, Document> written = new LinkedHashMap<>();
    // The DC hears of this first, so that it does not decide on half of the news.
    written.put(
        DocumentKey.elected(term.node()), new ElectedDocument(term.term(), term.incarnation()));
    orders.forEach((node, document) -> written.put(DocumentKey.orders(node), document));

    List<Transaction.Step> steps = new ArrayList<>();
    basis.forEach((key, version) -> {
      if (!written.containsKey(key)) {
        steps.add(new Transaction.Check(key, version));
      }
    });
    written.forEach(
        (key, document) -> steps.add(new Transaction.Set(key, version(basis, key), document)));
    PlanDocument used =
        new PlanDocument(
            incarnation,
            term,
            number,
            ImmutableSortedMap.of(),
            ImmutableSortedMap.of(),
            null,
            false);
    steps.add(new Transaction.Set(stored.key(), stored.version(), used));
    return steps;
  }
}
