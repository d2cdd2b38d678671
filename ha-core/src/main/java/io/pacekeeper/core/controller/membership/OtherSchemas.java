package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.SchemaWarnings;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps a node from accidentally joining the cluster of another installation of the same
 * application. That can happen if both use the same database and the default cluster name, but
 * different schemas. If {@code shop} is installed in the schemas {@code north} and {@code south}, a
 * shared cluster would run each job in only one of them.
 *
 * <p>Nodes that join at the same moment do not see each other, and are both admitted. {@link
 * SchemaWarnings} then warns about them.
 */
final class OtherSchemas {
  private final String node;
  private final NodeOptions options;
  private final ClusterDocuments documents;
  private final ReadState reads;

  OtherSchemas(NodeIdentity self, ClusterDocuments documents, ReadState reads) {
    this.node = self.node();
    this.options = self.options.settings();
    this.documents = documents;
    this.reads = reads;
  }

  /** Returns whether {@link #admit} needs the leases and declarations of the other nodes. */
  boolean needAllDocuments() {
    return !byMember().isEmpty();
  }

  /**
   * Returns whether the node may join. Returns false while the necessary documents have not been
   * read.
   */
  boolean admit(Consumer<String> onRefusal) {
    for (Map.Entry<String, String> other : byMember().entrySet()) {
      if (!reads.observes()) {
        return false;
      } else if (runsThisApplication(other.getKey())) {
        onRefusal.accept(
            "it works in the database schema %s, and %s in %s, but each service and job would run in only one of them: to stay in this cluster, set pacekeeper.cluster=%s; if these are two installations, end all nodes of this one, and then give it its own pacekeeper.cluster"
                .formatted(
                    options.attributes().get(SchemaWarnings.ATTRIBUTE),
                    other.getKey(),
                    other.getValue(),
                    options.joining().defaultCluster()));
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the database schema of each member whose schema differs from this node's. Returns none
   * if the user has chosen the cluster's name, because the cluster is then shared on purpose.
   */
  private SortedMap<String, String> byMember() {
    SortedMap<String, String> found = new TreeMap<>();
    String own = options.attributes().get(SchemaWarnings.ATTRIBUTE);
    if (own == null || options.joining().defaultCluster() == null) {
      return found;
    }
    for (Stored stored : documents.all(DocumentKey.Kind.MEMBER)) {
      MemberDocument member = stored.as(MemberDocument.class);
      String schema = member == null ? null : member.attributes().get(SchemaWarnings.ATTRIBUTE);
      if (schema != null
          && !first(schema).equals(first(own))
          && !stored.key().node().equals(node)) {
        found.put(stored.key().node(), schema);
      }
    }
    return found;
  }

  /**
   * Returns the first schema of a PostgreSQL search path, which is the one that holds the
   * application's tables. The later schemas are ignored, because adding one, for example for an
   * extension, does not make this another installation.
   */
  private static String first(String searchPath) {
    return searchPath.split(",", 2)[0].strip();
  }

  private boolean runsThisApplication(String member) {
    LeaseDocument lease = documents.get(DocumentKey.lease(member), LeaseDocument.class);
    DeclaredDocument declared = documents.get(DocumentKey.declared(member), DeclaredDocument.class);
    return (lease == null || !lease.state().isOver())
        && declared != null
        && declared.application().equals(options.application().name());
  }
}
