package io.pacekeeper.core.controller.history;

import io.pacekeeper.core.document.HistoryDocument.Kind;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the history before it has a number.
 *
 * @param token the token of the order that it was, 0 for none
 * @param instances the instances that it sums up; its text need not name them all
 */
record Note(
    Instant at,
    Kind kind,
    @Nullable String node,
    @Nullable String resource,
    long token,
    String text,
    boolean goodNews,
    List<String> instances) {
  Note(
      Instant at,
      Kind kind,
      @Nullable String node,
      @Nullable String resource,
      long token,
      String text) {
    this(at, kind, node, resource, token, text, false, List.of());
  }

  /** Returns a copy that sums up these instances. */
  Note about(Collection<String> all) {
    return new Note(at, kind, node, resource, token, text, goodNews, List.copyOf(all));
  }
}
