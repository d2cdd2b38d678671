package io.pacekeeper.core.document;

import org.jspecify.annotations.Nullable;

/**
 * A document as it was read from the store, readable or not. {@code ClusterLayer} in {@code
 * ha-runtime} states what a store promises of these values.
 *
 * @param key which document
 * @param version its version, which every write compares; grows by one with each write
 * @param modified the number of the transaction that wrote it last. A larger number is a later
 *     transaction, also among different documents
 * @param owner the session that holds an ephemeral document; 0 for a persistent one
 * @param created the number of the transaction that created it, in the same order as {@code
 *     modified}
 * @param document the content, or null if it is unreadable
 * @param problem why it is unreadable, or null
 */
public record Stored(
    DocumentKey key,
    int version,
    long modified,
    long owner,
    long created,
    @Nullable Document document,
    @Nullable String problem) {

  public Stored {
    if ((document == null) == (problem == null)) {
      throw new IllegalArgumentException(key + " must have either a content or a problem");
    }
  }

  /** Returns the next version of this document, as written by the given transaction. */
  public Stored rewritten(long transaction, @Nullable Document document, @Nullable String problem) {
    return new Stored(key, version + 1, transaction, owner, created, document, problem);
  }

  /** Returns the content if it is readable and of the type asked for, else null. */
  public <D extends Document> @Nullable D as(Class<D> type) {
    return type.isInstance(document) ? type.cast(document) : null;
  }
}
