package io.pacekeeper.zookeeper.access;

import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.JsonWriter;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Derives the access list of each znode of a cluster from the roles.
 *
 * <p>A role may write the documents that its commands write, with two limits for operators. They
 * cannot write {@code fencing/}, because declaring a live node dead would run its services twice.
 * And they cannot create znodes, because that needs an access list and they may not read the roles.
 *
 * <p>See {@code docs/design/zookeeper.md#access-lists}.
 */
public final class AccessLists {
  /** Every client has full access. */
  static final AccessLists OPEN = new AccessLists(Knowledge.OPEN, AccessDocument.EMPTY);

  /** This client has no role and can read nothing. */
  static final AccessLists STRANGER = new AccessLists(Knowledge.STRANGER, AccessDocument.EMPTY);

  /** This client can read the cluster, but not its roles. */
  static final AccessLists HIDDEN = new AccessLists(Knowledge.HIDDEN, AccessDocument.EMPTY);

  private static final int CHANGE = Perms.WRITE | Perms.CREATE | Perms.DELETE;

  private final Knowledge knowledge;
  private final AccessDocument document;

  private enum Knowledge {
    OPEN,
    PROTECTED,
    HIDDEN,
    STRANGER
  }

  private AccessLists(Knowledge knowledge, AccessDocument document) {
    this.knowledge = knowledge;
    this.document = document;
  }

  /**
   * Returns the access lists for these roles.
   *
   * @throws IllegalArgumentException if an identity is malformed, or none has the role node
   */
  public static AccessLists of(AccessDocument document) {
    if (document.of(Role.NODE).isEmpty()) {
      throw new IllegalArgumentException("no identity has the role node");
    }
    document.identities().values().forEach(all -> all.forEach(Identity::parse));
    return new AccessLists(Knowledge.PROTECTED, document);
  }

  /** Returns the access lists of a cluster in which only these nodes have a role. */
  static AccessLists ofNodes(Collection<String> identities) {
    SortedMap<Role, SortedSet<String>> roles = new TreeMap<>();
    roles.put(Role.NODE, new TreeSet<>(identities));
    return of(new AccessDocument(roles));
  }

  /** Returns whether the cluster is protected and its roles are known. */
  public boolean areKnown() {
    return knowledge == Knowledge.PROTECTED;
  }

  /** Returns whether every client has full access. */
  public boolean areOpen() {
    return knowledge == Knowledge.OPEN;
  }

  /** Returns whether this client has no role in the cluster. */
  public boolean areForOthers() {
    return knowledge == Knowledge.STRANGER;
  }

  /** Returns the roles. */
  public AccessDocument document() {
    return document;
  }

  /** Returns the lowest role that may write documents of a kind. */
  public static Role writers(Kind kind) {
    return switch (kind) {
      case NODE, DIRECTIVES, REQUESTS -> Role.OPERATOR;
      case CONFIG, FENCING, ACCESS, LEASE, TERM, CHECKPOINTS -> Role.ADMIN;
      case ELECTED, MEMBER, ORDERS, REPORT, HISTORY, HOST, ANSWERS, PLAN, DECLARED -> Role.NODE;
    };
  }

  /** Returns the lowest role that may create documents of a kind. */
  private static Role creators(Kind kind) {
    return writers(kind) == Role.NODE ? Role.NODE : Role.ADMIN;
  }

  /** Returns the access list of a document and its parts. */
  public List<ACL> of(DocumentKey key) {
    Kind kind = key.kind();
    boolean adminsWrite = writers(kind) != Role.NODE;
    boolean operatorsWrite = writers(kind) == Role.OPERATOR;
    int seen = kind == Kind.ACCESS ? 0 : Perms.READ;
    // An administrator may delete all documents of a removed node.
    return list(
        key.path(),
        kind,
        Perms.READ | Perms.ADMIN | Perms.DELETE | (adminsWrite ? CHANGE : 0),
        operatorsWrite ? seen | CHANGE : seen,
        seen);
  }

  /** Returns the access list of the parent znode of the documents of a kind. */
  public List<ACL> ofContainer(Kind kind) {
    int create = creators(kind) == Role.NODE ? 0 : Perms.CREATE;
    return list(
        "the parent of the " + JsonWriter.wordOf(kind) + " documents",
        kind,
        Perms.READ | Perms.ADMIN | Perms.DELETE | create,
        Perms.READ,
        Perms.READ);
  }

  /** Returns the access list of the cluster's root znode. */
  public List<ACL> ofRoot() {
    return list(
        "the cluster",
        Kind.MEMBER,
        Perms.READ | Perms.ADMIN | Perms.DELETE | Perms.CREATE,
        Perms.READ,
        Perms.READ);
  }

  /** Returns the access list of a znode, or null if the znode does not belong to the cluster. */
  public @Nullable List<ACL> of(ZnodePaths paths, String path) {
    if (path.equals(paths.root())) {
      return ofRoot();
    }
    DocumentKey key = paths.keyOf(path);
    if (key != null) {
      return of(key);
    }
    if (path.equals(paths.codeLists())) {
      return ofContainer(Kind.MEMBER);
    }
    if (path.equals(paths.container(Kind.TERM))) {
      return ofContainer(Kind.TERM);
    }
    if (path.equals(paths.container(Kind.CHECKPOINTS))) {
      return ofContainer(Kind.CHECKPOINTS);
    }
    for (Kind kind : ZnodePaths.KINDS_BY_NODE) {
      if (path.equals(paths.container(kind))) {
        return ofContainer(kind);
      }
    }
    return null;
  }

  private List<ACL> list(String what, Kind kind, int admins, int operators, int observers) {
    return switch (knowledge) {
      case OPEN -> Ids.OPEN_ACL_UNSAFE;
      case PROTECTED -> {
        List<ACL> list = new ArrayList<>();
        add(list, Perms.ALL, document.of(Role.NODE));
        add(list, admins, document.of(Role.ADMIN));
        add(list, operators, document.of(Role.OPERATOR));
        add(list, observers, document.of(Role.OBSERVER));
        yield list;
      }
      default ->
          throw new IllegalStateException(
              what
                  + " does not exist yet, or is too large for one znode: this needs the role "
                  + word(creators(kind)));
    };
  }

  private static void add(List<ACL> list, int permissions, SortedSet<String> identities) {
    if (permissions != 0) {
      identities.forEach(text -> list.add(new ACL(permissions, Identity.parse(text).toId())));
    }
  }

  public static String word(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }
}
