package io.pacekeeper.core.controller.engine;

import com.google.common.collect.Iterables;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.MemoryTransaction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The documents of a {@link TinyCluster}, in memory. It checks that every write compares versions,
 * and that whoever orders something or ends another node's lease also checks the DC's term.
 */
final class TinyStore {
  /** A transaction that was committed. */
  record Write(String node, Transaction transaction) {
    /** Returns the keys of what it checks and writes. */
    List<DocumentKey> keys() {
      return TinyStore.keys(transaction);
    }

    boolean touches(Kind kind) {
      return keys().stream().anyMatch(key -> key.kind() == kind);
    }

    /** Returns whether it stores or deletes a succession plan, rather than using one. */
    boolean plans() {
      return touches(Kind.PLAN) && !touches(Kind.LEASE);
    }

    /** Returns whether it does nothing but renew a lease. */
    boolean renews() {
      return keys().size() == 1 && touches(Kind.LEASE);
    }
  }

  final SortedMap<DocumentKey, Stored> stored = new TreeMap<>();
  final List<Write> writes = new ArrayList<>();
  int conflicts;
  private long zxid;

  static List<DocumentKey> keys(Transaction transaction) {
    return transaction.steps().stream().map(Transaction.Step::key).distinct().toList();
  }

  /** Writes a document as an administrator does. */
  void write(DocumentKey key, Document document) {
    zxid++;
    put(key, stored.get(key), document, null, 0);
  }

  /** Makes a document unreadable. */
  void corrupt(DocumentKey key) {
    Stored before = stored.get(key);
    zxid++;
    put(key, before, null, "garbage", before == null ? 0 : before.owner());
  }

  void delete(DocumentKey key) {
    stored.remove(key);
    zxid++;
  }

  /** Carries out a transaction of a node. */
  MemoryTransaction commit(String node, long session, Transaction transaction) {
    transaction.steps().forEach(TinyStore::checkCompares);
    MemoryTransaction result = MemoryTransaction.prepare(transaction, stored, zxid + 1, session);
    if (result.conflict() != null) {
      conflicts++;
      return result;
    }
    zxid++;
    result.applyTo(stored);
    Write write = new Write(node, transaction);
    checkFence(write);
    writes.add(write);
    return result;
  }

  private void put(
      DocumentKey key,
      @Nullable Stored before,
      @Nullable Document document,
      @Nullable String problem,
      long owner) {
    Stored after =
        new Stored(
            key,
            before == null ? 0 : before.version() + 1,
            zxid,
            owner,
            before == null ? zxid : before.created(),
            document,
            problem);
    stored.put(key, after);
  }

  /**
   * Whoever orders, or ends another's lease without a proof, does so as the DC of the newest term.
   */
  private static void checkFence(Write write) {
    boolean fenced = write.keys().contains(DocumentKey.TERM);

    boolean others =
        write.keys().stream()
            .anyMatch(key ->
                key.kind() == Kind.ORDERS
                    || (key.kind() == Kind.LEASE && !key.node().equals(write.node())));
    boolean provesDeath =
        write.transaction().steps().stream()
            .map(step ->
                step instanceof Transaction.Set set
                    ? set.document()
                    : step instanceof Transaction.Create create ? create.document() : null)
            .anyMatch(document ->
                document instanceof FencingDocument evidence
                    && !evidence.confirmations().isEmpty()
                    && Iterables.getLast(evidence.confirmations()).isBySuccessor());
    if (others && !fenced && !provesDeath) {
      throw new AssertionError("not fenced by the term: " + write);
    }
  }

  private static void checkCompares(Transaction.Step step) {
    if ((step instanceof Transaction.Set set && set.version() < 0)
        || (step instanceof Transaction.Delete delete && delete.version() < 0)) {
      throw new AssertionError("a write that does not compare");
    }
  }

  /** Returns the orders that were written, in their order. */
  List<OrdersDocument> orders() {
    List<OrdersDocument> orders = new ArrayList<>();
    for (Write write : writes) {
      for (Transaction.Step step : write.transaction().steps()) {
        Document document =
            step instanceof Transaction.Set set
                ? set.document()
                : step instanceof Transaction.Create create ? create.document() : null;
        if (document instanceof OrdersDocument order) {
          orders.add(order);
        }
      }
    }
    return orders;
  }

  long highestOrder() {
    return stored.values().stream()
        .map(one -> one.as(OrdersDocument.class))
        .filter(Objects::nonNull)
        .mapToLong(orders -> orders.number().number())
        .max()
        .orElse(0);
  }
}
