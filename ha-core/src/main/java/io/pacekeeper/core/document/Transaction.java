package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Steps that are written together or not at all.
 *
 * @param steps what is checked and written, in order
 * @param leases the leases that it rests on, each with the store's transaction that {@linkplain
 *     Stored#created created} it. It fails if one of them was deleted since: the versions of a new
 *     lease of that name begin again
 */
public record Transaction(List<Step> steps, SortedMap<DocumentKey, Long> leases) {

  /** One step of a transaction. If one fails, nothing is written. */
  public sealed interface Step {
    /** Returns the document it is about. */
    DocumentKey key();
  }

  /** Fails unless the document exists with this version. */
  public record Check(DocumentKey key, int version) implements Step {}

  /** Writes a document that exists with this version. */
  public record Set(DocumentKey key, int version, Document document) implements Step {
    /** The highest version that can be replaced. */
    public static final int MAX_VERSION = Integer.MAX_VALUE - 1;

    /**
     * Throws if the document has its last version. ZooKeeper would go on with negative versions,
     * which look like a store that went back, and one of which matches every version.
     */
    public void requireNextVersion() {
      if (version > MAX_VERSION) {
        throw new IllegalArgumentException(
            key
                + " has reached the limit of 2,147,483,647 writes: restore a backup into a new store");
      }
    }
  }

  /**
   * Creates a document that does not exist. It is ephemeral and owned by the writing session if it
   * is {@link DocumentKey.Kind#isEphemeral of such a kind}.
   */
  public record Create(DocumentKey key, Document document) implements Step {}

  /** Deletes a document that exists with this version. */
  public record Delete(DocumentKey key, int version) implements Step {}

  /** Creates one that compares only versions. */
  public Transaction(List<Step> steps) {
    this(steps, ImmutableSortedMap.of());
  }

  public Transaction {
    steps = List.copyOf(steps);
    leases = ImmutableSortedMap.copyOfSorted(leases);
    if (steps.isEmpty()) {
      throw new IllegalArgumentException("a transaction needs at least one step");
    }
  }

  /**
   * Returns the step that writes a document in place of the one that was read.
   *
   * @param read what was read under this key, or null if there was nothing
   */
  public static Step write(DocumentKey key, @Nullable Stored read, Document document) {
    return read == null ? new Create(key, document) : new Set(key, read.version(), document);
  }

  public static Transaction of(Step... steps) {
    return new Transaction(List.of(steps));
  }

  /** Returns one that also fails if this lease has been deleted since it was read. */
  public Transaction restingOn(@Nullable Stored lease) {
    if (lease == null) {
      return this;
    }
    SortedMap<DocumentKey, Long> more = new TreeMap<>(leases);
    more.put(lease.key(), lease.created());
    return new Transaction(steps, more);
  }

  /**
   * Returns one that also rests on each lease whose version it compares.
   *
   * @param read returns a lease as it was read, or null if it was absent
   */
  public Transaction restingOnLeases(Function<DocumentKey, @Nullable Stored> read) {
    SortedMap<DocumentKey, Long> more = new TreeMap<>(leases);
    for (Step step : steps) {
      if (step.key().kind() == DocumentKey.Kind.LEASE && !(step instanceof Create)) {
        Stored lease = read.apply(step.key());
        more.put(step.key(), lease == null ? 0 : lease.created());
      }
    }
    return more.isEmpty() ? this : new Transaction(steps, more);
  }
}
