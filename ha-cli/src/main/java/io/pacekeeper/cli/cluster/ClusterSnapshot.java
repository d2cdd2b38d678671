package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.NodeSelection;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.ClusterClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The nodes of a cluster and the JVMs that wait to join it, at one moment. */
final class ClusterSnapshot {
  private final String cluster;
  private final Map<DocumentKey, Stored> documents = new TreeMap<>();

  private ClusterSnapshot(String cluster, Collection<Stored> read) {
    this.cluster = cluster;
    read.forEach(stored -> documents.put(stored.key(), stored));
  }

  static ClusterSnapshot of(ClusterClient client) {
    return new ClusterSnapshot(client.cluster(), client.documents());
  }

  @Nullable Stored stored(DocumentKey key) {
    return documents.get(key);
  }

  <D extends Document> @Nullable D get(DocumentKey key, Class<D> type) {
    Stored stored = documents.get(key);
    return stored == null ? null : stored.as(type);
  }

  /** Returns the documents of one kind. */
  List<Stored> all(Kind kind) {
    return documents.values().stream().filter(stored -> stored.key().kind() == kind).toList();
  }

  /** Returns the configuration as it is stored; null if there is none. */
  @Nullable Stored storedConfig() {
    return documents.get(DocumentKey.CONFIG);
  }

  /**
   * Returns the configuration.
   *
   * @throws HaException if there is none, or it cannot be read
   */
  ConfigDocument config() {
    Stored stored = storedConfig();
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    if (stored == null) {
      throw new HaException(
          "cluster %s is not set up; run pk cluster setup %s NODE...".formatted(cluster, cluster));
    }
    if (config == null) {
      throw new HaException("nothing changed: cannot read the configuration: " + stored.problem());
    }
    return config;
  }

  /**
   * Returns the listed nodes of a closed cluster, or those that have joined or wait to join an open
   * one.
   */
  SortedSet<String> nodes() {
    ConfigDocument config = config();
    if (config.nodes() != null) {
      return new TreeSet<>(config.nodes().keySet());
    }
    SortedSet<String> nodes = new TreeSet<>(config.participation().keySet());
    for (Stored stored : documents.values()) {
      LeaseDocument lease = stored.as(LeaseDocument.class);
      switch (stored.key().kind()) {
        case NODE, MEMBER, ORDERS, REPORT, HOST -> nodes.add(stored.key().node());
        case LEASE -> {
          if (lease == null || !lease.state().isOver()) {
            nodes.add(stored.key().node());
          }
        }
        default -> {
          // The other kinds do not show that a node exists.
        }
      }
    }
    return nodes;
  }

  /**
   * Returns the nodes that a command is for.
   *
   * @throws HaException if one of them is not a node of the cluster
   */
  List<String> select(NodeSelection selection) {
    return selection.of(nodes(), this::requireNode);
  }

  /** Throws unless this is a node of the cluster. */
  void requireNode(String name) {
    SortedSet<String> nodes = nodes();
    if (!nodes.contains(name)) {
      HaException unknown = ClusterLookup.unknown("node", name, nodes);
      throw get(DocumentKey.host(name), HostDocument.class) == null
          ? unknown
          : new HaException(
              "%s; a JVM of %s is waiting: add the node with pk cluster node add %s"
                  .formatted(unknown.getMessage(), name, name));
    }
  }

  /** Returns the state of a node. */
  NodeSnapshot node(String node) {
    Stored stored = storedConfig();
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    return new NodeSnapshot(
        node,
        documents.get(DocumentKey.lease(node)),
        get(DocumentKey.member(node), MemberDocument.class),
        get(DocumentKey.host(node), HostDocument.class),
        get(DocumentKey.report(node), ReportDocument.class),
        get(DocumentKey.fencing(node), FencingDocument.class),
        (config == null ? ConfigDocument.EMPTY : config).participation(node));
  }

  List<NodeSnapshot> nodes(Collection<String> names) {
    return names.stream().map(this::node).toList();
  }
}
