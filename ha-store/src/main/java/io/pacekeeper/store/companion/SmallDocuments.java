package io.pacekeeper.store.companion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.store.json.DocumentFormat;

/** Parses what fits into a companion's heap. A larger document would end the companion. */
public final class SmallDocuments {
  public static final int MAX_BYTES = 400_000;

  private static final int MAX_TOKENS = 30_000;
  private static final int MAX_DEPTH = 16;

  private SmallDocuments() {}

  /** Parses at most {@link #MAX_BYTES}, or throws an {@link IllegalArgumentException}. */
  public static ObjectNode parse(byte[] bytes) {
    DocumentFormat.requireWithin(bytes, MAX_DEPTH, MAX_TOKENS);
    return DocumentFormat.parse(bytes);
  }
}
