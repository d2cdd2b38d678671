package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.api.Names;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.zookeeper.json.DocumentParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps the documents of a cluster to the paths of their znodes. */
public final class ZnodePaths {
  /** The documents that exist once for each cluster. */
  public static final List<DocumentKey> SINGLE =
      Arrays.stream(Kind.values())
          .filter(Kind::isSingle)
          .map(kind -> new DocumentKey(kind, ""))
          .toList();

  /** The kinds of document that exist once for each node. */
  public static final List<Kind> KINDS_BY_NODE =
      Arrays.stream(Kind.values())
          .filter(kind -> !kind.isSingle() && kind != Kind.CHECKPOINTS)
          .toList();

  /** The name prefix of the child znode that distinguishes a lease from earlier ones. */
  public static final String MARK = "mark-";

  private static final String CODE = "code";

  private final String root;
  private final List<String> ancestors;

  /**
   * Creates the paths of a cluster.
   *
   * @param chroot the parent path of all clusters, which may be {@code /}
   */
  public ZnodePaths(String chroot, String cluster) {
    List<String> names = Arrays.stream(chroot.split("/")).filter(name -> !name.isEmpty()).toList();
    StringBuilder path = new StringBuilder();
    List<String> above = new ArrayList<>();
    for (String name : names) {
      above.add(path.append('/').append(name).toString());
    }
    this.ancestors = List.copyOf(above);
    this.root = path.append('/').append(cluster).toString();
  }

  /** Returns the cluster's root znode. */
  public String root() {
    return root;
  }

  /**
   * Returns the ancestors of the cluster's root, from the top down. Other clusters may share them.
   */
  public List<String> ancestors() {
    return ancestors;
  }

  /** Returns the znodes of the cluster that hold no document, each after its parent. */
  public List<String> containers() {
    List<String> containers = new ArrayList<>();
    containers.add(root);
    containers.add(parent(DocumentKey.TERM));
    KINDS_BY_NODE.forEach(kind -> containers.add(container(kind)));
    containers.add(codeLists());
    containers.add(container(Kind.CHECKPOINTS));
    return containers;
  }

  /** Returns whether a cluster has a znode of this name right below its root. */
  public boolean isOwnChild(String name) {
    String path = root + "/" + name;
    return containers().contains(path) || SINGLE.stream().map(this::of).anyMatch(path::equals);
  }

  /** Returns the znode that holds the code lists of members. */
  public String codeLists() {
    return root + "/" + CODE;
  }

  /** Returns the znode with the code list of a node, which is a part of its member document. */
  public String codeList(String node) {
    return codeLists() + "/" + node;
  }

  /** Returns the znode that holds the documents of a kind, one for each node. */
  public String container(Kind kind) {
    return parent(new DocumentKey(kind, "x"));
  }

  private String parent(DocumentKey key) {
    String path = of(key);
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** Returns the znode of a document. */
  public String of(DocumentKey key) {
    return root + "/" + key.path();
  }

  /** Returns the document that a znode is, or is a part of; null if it is neither. */
  public @Nullable DocumentKey keyOf(String path) {
    if (!path.startsWith(root + "/")) {
      return null;
    }
    List<String> names = List.of(path.substring(root.length() + 1).split("/"));
    int length = names.size();
    String last = names.get(length - 1);
    if (length > 1 && (DocumentParts.isPartOrChunk(last) || last.startsWith(MARK))) {
      DocumentKey whole = keyOf(names.subList(0, length - 1));
      if (whole != null) {
        return whole;
      }
    }
    return keyOf(names);
  }

  private static @Nullable DocumentKey keyOf(List<String> names) {
    String path = String.join("/", names);
    for (DocumentKey key : SINGLE) {
      if (path.equals(key.path())) {
        return key;
      }
    }
    if (names.size() == 2) {
      if (names.get(0).equals(CODE) && isNode(names.get(1))) {
        return DocumentKey.member(names.get(1));
      }
      DocumentKey checkpoints = DocumentKey.checkpoints(names.get(1));
      if (checkpoints.path().equals(path)) {
        return checkpoints;
      }
      for (Kind kind : KINDS_BY_NODE) {
        DocumentKey key = new DocumentKey(kind, names.get(1));
        if (key.path().equals(path) && isNode(key.node())) {
          return key;
        }
      }
    }
    return null;
  }

  /** Returns whether a znode's name is a valid node name. Other znodes are not Pacekeeper's. */
  public static boolean isNode(String name) {
    try {
      Names.requireValid("node", name);
      return true;
    } catch (IllegalArgumentException notOurs) {
      return false;
    }
  }

  /** Returns whether a text is a valid absolute znode path. */
  static boolean isPath(String path) {
    boolean valid = path.startsWith("/") && !path.contains("//");
    for (String name : path.split("/")) {
      valid &= name.isEmpty() || isNode(name);
    }
    return valid && (path.length() == 1 || !path.endsWith("/"));
  }
}
