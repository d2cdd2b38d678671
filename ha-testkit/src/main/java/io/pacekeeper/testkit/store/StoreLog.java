package io.pacekeeper.testkit.store;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemoryTransaction;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The documents as the store's leader has them: each transaction happens whole or not at all. */
public final class StoreLog {
  /** A transaction that happened. */
  public record Entry(
      long zxid, long session, @Nullable Transaction transaction, List<DocumentChange> changes) {}

  /** What became of a transaction: an entry and what was written, or the key that conflicted. */
  record Outcome(
      long zxid, @Nullable Entry entry, List<Stored> written, @Nullable DocumentKey conflict) {}

  private final TreeMap<DocumentKey, Stored> documents = new TreeMap<>();
  private long zxid;

  long zxid() {
    return zxid;
  }

  public @Nullable Stored get(DocumentKey key) {
    return documents.get(key);
  }

  /** Returns what is there, by key; a live view. */
  public Map<DocumentKey, Stored> documents() {
    return documents;
  }

  /** Does a transaction of a session, if every step of it holds. */
  Outcome apply(Transaction transaction, long session) {
    long next = zxid + 1;
    MemoryTransaction result = MemoryTransaction.prepare(transaction, documents, next, session);
    Entry entry =
        result.conflict() == null ? commit(next, session, transaction, result.changes()) : null;
    return new Outcome(next, entry, result.written(), result.conflict());
  }

  /** Writes a document whatever is there, as an administrator can. */
  Entry put(DocumentKey key, @Nullable Document document, @Nullable String problem) {
    long next = zxid + 1;
    Stored current = documents.get(key);
    Stored stored =
        current == null
            ? new Stored(key, 0, next, 0, next, document, problem)
            : current.rewritten(next, document, problem);
    Map<DocumentKey, @Nullable Stored> after = new HashMap<>();
    after.put(key, stored);
    return commit(next, 0, null, after);
  }

  /** Deletes a document whatever its version. */
  Entry remove(DocumentKey key) {
    Map<DocumentKey, @Nullable Stored> after = new HashMap<>();
    after.put(key, null);
    return commit(zxid + 1, 0, null, after);
  }

  void restore(List<Stored> saved, long number) {
    documents.clear();
    saved.forEach(stored -> documents.put(stored.key(), stored));
    zxid = number;
  }

  /** Continues above all numbers that a promotion may have lost. */
  Entry skipNumbers() {
    zxid += 1L << 32;
    return new Entry(zxid, 0, null, List.of());
  }

  /** Begins a session, which is a transaction that changes no document. */
  Entry begin(long session) {
    return new Entry(++zxid, session, null, List.of());
  }

  /** Ends a session: what it owns goes. */
  Entry end(long session) {
    Map<DocumentKey, @Nullable Stored> after = new HashMap<>();
    for (Stored stored : documents.values()) {
      if (stored.owner() == session) {
        after.put(stored.key(), null);
      }
    }
    return commit(zxid + 1, session, null, after);
  }

  private Entry commit(
      long next,
      long session,
      @Nullable Transaction transaction,
      Map<DocumentKey, @Nullable Stored> after) {
    zxid = next;
    List<DocumentChange> changes = new ArrayList<>();
    for (DocumentKey key : new TreeMap<>(after).keySet()) {
      Stored before = documents.get(key);
      Stored now = after.get(key);
      if (now == null) {
        documents.remove(key);
      } else {
        documents.put(key, now);
      }
      if (!Objects.equals(before, now)) {
        changes.add(new DocumentChange(key, before, now));
      }
    }
    return new Entry(next, session, transaction, List.copyOf(changes));
  }
}
