package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The newest known version of every document. Readings may arrive late or twice; the store's
 * transaction number tells which one is newer.
 */
public final class DocumentCache implements Documents {
  /** What is new about a document. */
  public enum News {
    /** Nothing. */
    NONE,
    /** Its version alone. */
    VERSION,
    /** The document's content or owner has changed, or it was deleted and created again. */
    CONTENT
  }

  private record Entry(Stored stored, long learned) {}

  private final NavigableMap<DocumentKey, Entry> entries = new TreeMap<>();
  private long clock;
  private @Nullable DocumentKey rewritten;

  /** Takes in a document as it was read, and returns what is new. */
  public News put(Stored stored) {
    Entry known = entries.get(stored.key());
    if (known != null && known.stored.modified() > stored.modified()) {
      return News.NONE;
    }
    if (known != null
        && known.stored.created() == stored.created()
        && known.stored.modified() < stored.modified()
        && known.stored.version() >= stored.version()) {
      rewritten = stored.key();
    }
    entries.put(stored.key(), new Entry(stored, ++clock));
    if (known == null
        || !Objects.equals(known.stored.document(), stored.document())
        || known.stored.owner() != stored.owner()
        || known.stored.created() != stored.created()) {
      return News.CONTENT;
    }
    return known.stored.modified() == stored.modified() ? News.NONE : News.VERSION;
  }

  /**
   * Returns a document of which a later transaction wrote a version that it already had, or null.
   * No stale read looks like that.
   */
  public @Nullable DocumentKey rewritten() {
    return rewritten;
  }

  /** Returns a reading that is older than what was known at a {@link #mark}, or null. */
  public @Nullable Stored olderThanKnown(Collection<Stored> read, long mark) {
    for (Stored stored : read) {
      Entry known = entries.get(stored.key());
      if (known != null && known.learned <= mark && stored.modified() < known.stored.modified()) {
        return stored;
      }
    }
    return null;
  }

  /** Takes a read in place of all that is known, and returns the keys of both. */
  public Set<DocumentKey> reset(Collection<Stored> read) {
    Set<DocumentKey> keys = new TreeSet<>(entries.keySet());
    entries.clear();
    rewritten = null;
    read.forEach(this::put);
    keys.addAll(entries.keySet());
    return keys;
  }

  /** Takes in that a document does not exist, and returns whether that is new. */
  public boolean remove(DocumentKey key) {
    return entries.remove(key) != null;
  }

  /** Forgets the documents that are of no interest. */
  public void retain(Effect.Interest interest) {
    entries.keySet().removeIf(key -> !interest.includes(key));
  }

  /** Returns a mark for {@link #replace}: whatever is learned later is newer than the read. */
  public long mark() {
    return clock;
  }

  /**
   * Takes in the answer to a read. A document that is missing in it does not exist, unless it was
   * learned after the read was sent. Returns what is new, by document.
   */
  public Map<DocumentKey, News> replace(
      Collection<Stored> read, Effect.Interest interest, long mark) {
    Map<DocumentKey, News> news = new TreeMap<>();
    Set<DocumentKey> present = new HashSet<>();
    for (Stored stored : read) {
      present.add(stored.key());
      News what = put(stored);
      if (what != News.NONE) {
        news.put(stored.key(), what);
      }
    }
    entries
        .entrySet()
        .removeIf(entry -> {
          boolean gone =
              interest.includes(entry.getKey())
                  && !present.contains(entry.getKey())
                  && entry.getValue().learned <= mark;
          if (gone) {
            news.put(entry.getKey(), News.CONTENT);
          }
          return gone;
        });
    return news;
  }

  @Override
  public @Nullable Stored get(DocumentKey key) {
    Entry entry = entries.get(key);
    return entry == null ? null : entry.stored;
  }

  @Override
  public List<Stored> all(Kind kind) {
    List<Stored> result = new ArrayList<>();
    Map<DocumentKey, Entry> tail = entries.tailMap(new DocumentKey(kind, ""));
    for (Map.Entry<DocumentKey, Entry> entry : tail.entrySet()) {
      if (entry.getKey().kind() != kind) {
        break;
      }
      result.add(entry.getValue().stored);
    }
    return result;
  }

  Documents copy() {
    DocumentCache copy = new DocumentCache();
    copy.entries.putAll(entries);
    return copy;
  }

  /** Returns every document. */
  public List<Stored> all() {
    List<Stored> result = new ArrayList<>(entries.size());
    entries.values().forEach(entry -> result.add(entry.stored));
    return result;
  }
}
