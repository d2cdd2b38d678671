package io.pacekeeper.postgresql.store;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reports the changes that polls of some documents find, for one connection. Not thread-safe. */
public final class ChangeFeed {
  private final BiConsumer<DocumentKey, @Nullable Stored> news;

  /** The commit that created each document that the client may know. */
  private final Map<DocumentKey, Long> known = new HashMap<>();

  /** The last commit of each document that this client has written since the last poll. */
  private final Map<DocumentKey, Long> own = new HashMap<>();

  private Selection selection = Selection.of(List.of());
  private long since;

  /**
   * Creates a feed.
   *
   * @param since the last commit not to report; {@link Long#MAX_VALUE} skips all existing commits
   * @param news receives a document, or null if it was deleted
   */
  public ChangeFeed(long since, BiConsumer<DocumentKey, @Nullable Stored> news) {
    this.since = since;
    this.news = news;
  }

  /** Follows these documents from now on. */
  public void follow(Selection documents, StoreSession session) throws SQLException {
    selection = documents;
    known.keySet().removeIf(key -> !documents.includes(key));
    take(session.readChanges(documents, since, -1));
  }

  public void poll(StoreSession session) throws SQLException {
    long older = known.values().stream().filter(created -> created <= since).count();
    take(session.readChanges(selection, since, older));
  }

  private void take(Listing listing) {
    for (Stored stored : listing.changed) {
      if (own.getOrDefault(stored.key(), 0L) != stored.modified()) {
        news.accept(stored.key(), stored);
      }
    }
    for (var all = known.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<DocumentKey, Long> one = all.next();
      if ((listing.complete || one.getValue() > since)
          && !listing.created.containsKey(one.getKey())) {
        news.accept(one.getKey(), null);
        all.remove();
      }
    }
    known.putAll(listing.created);
    own.clear();
    since = listing.number;
  }

  /** Notes documents that the client has read, and that may be gone before a poll sees them. */
  void read(List<Stored> documents) {
    for (Stored stored : documents) {
      if (selection.includes(stored.key())) {
        known.put(stored.key(), stored.created());
      }
    }
  }

  /** Reports a commit of this client without a poll. */
  void committed(List<SqlStep> steps, List<Stored> written) {
    Map<DocumentKey, Optional<Stored>> results = new LinkedHashMap<>();
    Iterator<Stored> next = written.iterator();
    for (SqlStep step : steps) {
      if (step.deletes || step.body != null) {
        results.put(step.key, step.deletes ? Optional.empty() : Optional.of(next.next()));
      }
    }
    results.keySet().removeIf(key -> !selection.includes(key));
    results.forEach((key, result) -> {
      known.remove(key);
      result.ifPresent(stored -> {
        known.put(key, stored.created());
        own.put(key, stored.modified());
      });
      news.accept(key, result.orElse(null));
    });
  }
}
