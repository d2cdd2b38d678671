package io.pacekeeper.core.controller.engine;

import com.google.common.collect.Iterables;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  /**
   * The result of a transaction.
   *
   * @param written the documents that it created or changed
   * @param conflict the document that was not as expected, or null if the transaction was committed
   */
  record Result(List<Stored> written, @Nullable DocumentKey conflict) {}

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
  Result commit(String node, long session, Transaction transaction) {
    for (Map.Entry<DocumentKey, Long> lease : transaction.leases().entrySet()) {
      Stored current = stored.get(lease.getKey());
      if (current == null || current.created() != lease.getValue()) {
        conflicts++;
        return new Result(List.of(), lease.getKey());
      }
    }
    SortedMap<DocumentKey, Stored> backup = new TreeMap<>(stored);
    List<Stored> written = new ArrayList<>();
    zxid++;
    for (Transaction.Step step : transaction.steps()) {
      Stored before = stored.get(step.key());
      int wanted = wantedVersion(step);
      int actual = before == null ? -1 : before.version();
      if (wanted != actual) {
        stored.clear();
        stored.putAll(backup);
        conflicts++;
        return new Result(List.of(), step.key());
      }
      if (step instanceof Transaction.Set set) {
        written.add(
            put(set.key(), before, set.document(), null, before == null ? 0 : before.owner()));
      } else if (step instanceof Transaction.Create create) {
        long owner = create.key().kind().isEphemeral() ? session : 0;
        written.add(put(create.key(), null, create.document(), null, owner));
      } else if (step instanceof Transaction.Delete delete) {
        stored.remove(delete.key());
      }
    }
    Write write = new Write(node, transaction);
    checkFence(write);
    writes.add(write);
    return new Result(written, null);
  }

  private Stored put(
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
    return after;
  }

  /**
   * Whoever orders, or ends another's lease without a proof, does so as the DC of the newest term.
   */
  private static void checkFence(Write write) {
    boolean fenced = write.keys().contains(DocumentKey.TERM);

    boolean others =
        write.keys().stream()
            .anyMatch(
                key ->
                    key.kind() == Kind.ORDERS
                        || (key.kind() == Kind.LEASE && !key.node().equals(write.node())));
    boolean provesDeath =
        write.transaction().steps().stream()
            .map(
                step ->
                    step instanceof Transaction.Set set
                        ? set.document()
                        : step instanceof Transaction.Create create ? create.document() : null)
            .anyMatch(
                document ->
                    document instanceof FencingDocument evidence
                        && !evidence.confirmations().isEmpty()
                        && Iterables.getLast(evidence.confirmations()).isBySuccessor());
    if (others && !fenced && !provesDeath) {
      throw new AssertionError("not fenced by the term: " + write);
    }
  }

  private static int wantedVersion(Transaction.Step step) {
    if (step instanceof Transaction.Check check) {
      return check.version();
    } else if (step instanceof Transaction.Set set) {
      return comparing(set.version());
    } else if (step instanceof Transaction.Delete delete) {
      return comparing(delete.version());
    }
    return -1;
  }

  private static int comparing(int version) {
    if (version < 0) {
      throw new AssertionError("a write that does not compare");
    }
    return version;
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
