package io.pacekeeper.zookeeper.access;

import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;

/**
 * Creates the documents that operators write, empty and in advance. Operators cannot create them,
 * because that needs an access list and they may not read the roles.
 */
public final class OperatorDocuments {
  private OperatorDocuments() {}

  /** Returns the missing operator documents, for all nodes that the stored documents name. */
  public static SortedMap<DocumentKey, Document> missing(List<Stored> documents) {
    Set<String> nodes = new TreeSet<>();
    SortedMap<DocumentKey, Document> missing = new TreeMap<>();
    missing.put(DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY);
    for (Stored stored : documents) {
      ConfigDocument config = stored.as(ConfigDocument.class);
      if (stored.key().kind() == Kind.MEMBER || stored.key().kind() == Kind.REPORT) {
        nodes.add(stored.key().node());
      } else if (config != null && config.nodes() != null) {
        nodes.addAll(config.nodes().keySet());
      }
    }
    nodes.forEach(node -> missing.putAll(of(node)));
    documents.forEach(stored -> missing.remove(stored.key()));
    return missing;
  }

  /**
   * Creates the documents of a node that has just joined, without blocking. Failures are ignored:
   * they only affect operators, who then get an error about the missing document.
   */
  public static void create(
      ZooKeeper zooKeeper, ZnodePaths paths, AccessLists access, String node) {
    if (!access.areKnown() || access.document().of(Role.OPERATOR).isEmpty()) {
      return;
    }
    of(node)
        .forEach((key, document) ->
            zooKeeper.create(
                paths.of(key),
                DocumentFormat.bytes(DocumentFormat.write(document)),
                access.of(key),
                CreateMode.PERSISTENT,
                (rc, path, ctx, name) -> {},
                null));
  }

  private static SortedMap<DocumentKey, Document> of(String node) {
    SortedMap<DocumentKey, Document> wanted = new TreeMap<>();
    wanted.put(DocumentKey.node(node), NodeDocument.EMPTY);
    wanted.put(DocumentKey.requests(node), RequestsDocument.EMPTY);
    return wanted;
  }
}
