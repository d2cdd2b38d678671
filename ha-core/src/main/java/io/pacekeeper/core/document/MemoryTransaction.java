package io.pacekeeper.core.document;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link Transaction} on a map of documents, by the same rules as a real store. Every
 * store that keeps its documents in memory uses this class.
 *
 * <p>{@link #prepare} compares the leases and versions and works out the result, without changing
 * the map. {@link #applyTo} then writes that result.
 */
public final class MemoryTransaction {
  private final SortedMap<DocumentKey, @Nullable Stored> changes = new TreeMap<>();
  private final List<Stored> written = new ArrayList<>();
  private final @Nullable DocumentKey conflict;

  private MemoryTransaction(@Nullable DocumentKey conflict) {
    this.conflict = conflict;
  }

  /**
   * Works out what a transaction does to these documents. Each step sees the result of the steps
   * before it, so a transaction may delete a document and create it again.
   *
   * @param number the number that the store gives to this transaction; see {@link Stored#modified}
   * @param session the session of the writer, which owns the ephemeral documents that it creates
   */
  public static MemoryTransaction prepare(
      Transaction transaction, Map<DocumentKey, Stored> documents, long number, long session) {
    for (Map.Entry<DocumentKey, Long> lease : transaction.leases().entrySet()) {
      Stored current = documents.get(lease.getKey());
      if (current == null || current.created() != lease.getValue()) {
        return new MemoryTransaction(lease.getKey());
      }
    }
    MemoryTransaction result = new MemoryTransaction(/* conflict= */ null);
    for (Transaction.Step step : transaction.steps()) {
      DocumentKey key = step.key();
      Stored current =
          result.changes.containsKey(key) ? result.changes.get(key) : documents.get(key);
      if (!matches(step, current)) {
        return new MemoryTransaction(key);
      }
      switch (step) {
        case Transaction.Set set -> {
          if (current != null) {
            result.write(current.rewritten(number, set.document(), /* problem= */ null));
          }
        }
        case Transaction.Create create -> {
          long owner = key.kind().isEphemeral() ? session : 0;
          result.write(new Stored(key, 0, number, owner, number, create.document(), null));
        }
        case Transaction.Delete _ -> result.changes.put(key, null);
        case Transaction.Check _ -> {}
      }
    }
    return result;
  }

  private static boolean matches(Transaction.Step step, @Nullable Stored current) {
    return switch (step) {
      case Transaction.Create _ -> current == null;
      case Transaction.Check check -> current != null && check.version() == current.version();
      case Transaction.Set set -> current != null && set.version() == current.version();
      case Transaction.Delete delete -> current != null && delete.version() == current.version();
    };
  }

  private void write(Stored stored) {
    changes.put(stored.key(), stored);
    written.add(stored);
  }

  /**
   * Returns the first document that was not as the transaction expected, or null if the transaction
   * succeeds. A transaction with a conflict changes nothing.
   */
  public @Nullable DocumentKey conflict() {
    return conflict;
  }

  /** Returns the documents that the transaction creates or replaces, in the order of its steps. */
  public List<Stored> written() {
    return Collections.unmodifiableList(written);
  }

  /** Returns the final state of each document that changes, which is null if it is deleted. */
  public SortedMap<DocumentKey, @Nullable Stored> changes() {
    return Collections.unmodifiableSortedMap(changes);
  }

  /** Writes the changes. The documents must still be as they were for {@link #prepare}. */
  public void applyTo(Map<DocumentKey, Stored> documents) {
    for (Map.Entry<DocumentKey, @Nullable Stored> change : changes.entrySet()) {
      Stored after = change.getValue();
      if (after == null) {
        documents.remove(change.getKey());
      } else {
        documents.put(change.getKey(), after);
      }
    }
  }
}
