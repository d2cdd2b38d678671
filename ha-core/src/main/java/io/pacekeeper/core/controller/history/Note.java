package io.pacekeeper.core.controller.history;

import io.pacekeeper.core.document.HistoryDocument.Kind;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the history before it has a number.
 *
 * @param token the token of the order that it was, 0 for none
 */
record Note(
    Instant at,
    Kind kind,
    @Nullable String node,
    @Nullable String resource,
    long token,
    String text,
    boolean goodNews) {
  Note(
      Instant at,
      Kind kind,
      @Nullable String node,
      @Nullable String resource,
      long token,
      String text) {
    this(at, kind, node, resource, token, text, false);
  }
}
