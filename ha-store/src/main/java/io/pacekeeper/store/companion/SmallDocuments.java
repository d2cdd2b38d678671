package io.pacekeeper.store.companion;

import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;

/**
 * Parses stored JSON documents only if they are small enough for a companion's heap. A larger
 * document would end the companion with an {@link OutOfMemoryError}.
 */
public final class SmallDocuments {
  public static final int MAX_BYTES = 400_000;

  private static final int MAX_TOKENS = 30_000;
  private static final int MAX_DEPTH = 16;

  private SmallDocuments() {}

  /**
   * Parses a document of at most {@link #MAX_BYTES}. Throws an {@link IllegalArgumentException} if
   * the document is malformed, too deeply nested, or has too many tokens.
   */
  public static JsonObject parse(byte[] bytes) {
    DocumentFormat.requireWithin(bytes, MAX_DEPTH, MAX_TOKENS);
    return DocumentFormat.parse(bytes);
  }
}
