package io.pacekeeper.core.node;

import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The documents of a cluster as they were read. */
public interface Documents {
  /** Returns a document, which may be unreadable, or null if it does not exist. */
  @Nullable Stored get(DocumentKey key);

  /** Returns all documents of a kind, by node. */
  List<Stored> all(Kind kind);

  /** Returns the content of a document, or null if it does not exist or is unreadable. */
  default <D extends Document> @Nullable D get(DocumentKey key, Class<D> type) {
    Stored stored = get(key);
    return stored == null ? null : stored.as(type);
  }

  /** Returns whether a document exists, readable or not. */
  default boolean has(DocumentKey key) {
    return get(key) != null;
  }

  /** Returns whether the lease of a node is over, or was deleted with all that it has written. */
  default boolean isGone(String node) {
    Stored lease = get(DocumentKey.lease(node));
    return lease != null
        ? lease.document() instanceof LeaseDocument read && read.state().isOver()
        : !has(DocumentKey.member(node))
            && !has(DocumentKey.orders(node))
            && !has(DocumentKey.report(node));
  }

  /**
   * Returns the names of all nodes: those that the configuration lists, and those that have a
   * document of their own. Some documents outlive a node and do not count: a lease that is over,
   * the terms in which it was DC, and its fencing history. Neither does a JVM that waits to be
   * admitted, nor a request to a node.
   */
  default SortedSet<String> nodes(@Nullable ConfigDocument config) {
    SortedSet<String> nodes = new TreeSet<>();
    for (Kind kind : List.of(Kind.NODE, Kind.MEMBER, Kind.ORDERS, Kind.REPORT)) {
      all(kind).forEach(stored -> nodes.add(stored.key().node()));
    }
    for (Stored stored : all(Kind.LEASE)) {
      LeaseDocument lease = stored.as(LeaseDocument.class);
      if (lease == null || !lease.state().isOver()) {
        nodes.add(stored.key().node());
      }
    }
    if (config != null && config.nodes() != null) {
      nodes.addAll(config.nodes().keySet());
    }
    return nodes;
  }
}
