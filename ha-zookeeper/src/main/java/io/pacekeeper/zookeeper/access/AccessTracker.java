package io.pacekeeper.zookeeper.access;

import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the roles of a cluster. A cluster with a world-writable root is always open. Otherwise the
 * roles come from the access document, or from the root's access list if there is no such document,
 * or from this JVM's options if the cluster does not exist yet. A malformed access document leaves
 * the roles unchanged.
 *
 * <p>The root's access list, and not the access document, decides whether a cluster is protected,
 * because anybody could write that document in an open cluster.
 */
public final class AccessTracker {
  private static final BackgroundLog log = new BackgroundLog(AccessTracker.class);

  private final ZooKeeperOptions options;
  private final ZnodePaths paths;
  private volatile Known known;
  private volatile @Nullable Follower follower;

  /**
   * The result of the last read.
   *
   * @param lists the access lists
   * @param from the znode that they come from, or null if there is no version to check
   * @param root the access list of the cluster's root, or null if it is absent or unreadable
   */
  public record Known(AccessLists lists, @Nullable Source from, @Nullable List<ACL> root) {
    /** The state when nothing could be read yet. */
    static final Known NOTHING = new Known(AccessLists.STRANGER, null, null);

    /** The state of an open cluster. */
    public static final Known OPEN = new Known(AccessLists.OPEN, null, null);

    public Known {
      root = root == null ? null : List.copyOf(root);
    }
  }

  /**
   * A znode whose version changes with the roles: the access document, or the root of an open
   * cluster, which is written when the cluster becomes protected.
   */
  public record Source(String path, int version) {}

  public AccessTracker(ZooKeeperOptions options) {
    this.options = options;
    this.paths = options.paths();
    this.known = Known.NOTHING;
  }

  public Known get() {
    return known;
  }

  public AccessLists lists() {
    return known.lists();
  }

  /**
   * Reads the roles now, and again whenever the document changes while the handle is alive.
   *
   * @param done called once, on ZooKeeper's event thread, with {@code OK} or the error
   */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  public void follow(ZooKeeper zooKeeper, Consumer<Code> done) {
    Follower current = follower;
    if (current == null || current.zooKeeper != zooKeeper) {
      // Reuse one watcher for each handle, so that ZooKeeper registers it only once.
      current = new Follower(zooKeeper);
      follower = current;
    }
    zooKeeper.exists(
        paths.of(DocumentKey.ACCESS),
        current,
        (rc, path, ctx, stat) -> {
          Code code = Code.get(rc);
          if (code == Code.OK || code == Code.NONODE || code == Code.NOAUTH) {
            // A client that may not read the roles can still have one.
            read(zooKeeper, done);
          } else {
            done.accept(code);
          }
        },
        null);
  }

  /** Reads the roles once. */
  public void read(ZooKeeper zooKeeper, Consumer<Code> done) {
    zooKeeper.getACL(
        paths.root(),
        new Stat(),
        (rc, path, ctx, list, stat) -> {
          Code code = Code.get(rc);
          if (code == Code.OK && list != null && !isOpen(list)) {
            readDocument(zooKeeper, list, done);
            return;
          }
          switch (code) {
            case OK ->
                known =
                    new Known(AccessLists.OPEN, new Source(paths.root(), stat.getVersion()), list);
            case NOAUTH -> known = Known.NOTHING;
            case NONODE -> known = new Known(wanted(), null, null);
            default -> {
              done.accept(code);
              return;
            }
          }
          done.accept(Code.OK);
        },
        null);
  }

  private void readDocument(ZooKeeper zooKeeper, List<ACL> root, Consumer<Code> done) {
    zooKeeper.getData(
        paths.of(DocumentKey.ACCESS),
        false,
        (rc, path, ctx, data, stat) -> {
          Code code = Code.get(rc);
          switch (code) {
            case OK ->
                known = new Known(parse(data, root), new Source(path, stat.getVersion()), root);
            case NOAUTH -> known = new Known(AccessLists.HIDDEN, null, root);
            case NONODE -> known = new Known(derived(root), null, root);
            default -> {
              done.accept(code);
              return;
            }
          }
          done.accept(Code.OK);
        },
        null);
  }

  private AccessLists parse(byte @Nullable [] data, List<ACL> root) {
    try {
      JsonReader fields = JsonReader.of(DocumentFormat.parse(data == null ? new byte[0] : data));
      return AccessLists.of((AccessDocument) DocumentFormat.read(Kind.ACCESS, fields));
    } catch (RuntimeException e) {
      log.warn(
          "the access document cannot be read, so the roles stay as they were: {}",
          DocumentFormat.problem(e));
      return lists().areKnown() ? lists() : derived(root);
    }
  }

  /** Returns whether an access list lets everybody write. */
  public static boolean isOpen(List<ACL> root) {
    return root.stream()
        .anyMatch(entry ->
            entry.getId().equals(Ids.ANYONE_ID_UNSAFE) && (entry.getPerms() & Perms.WRITE) != 0);
  }

  /** Derives the roles from the root's access list: identities with all permissions are nodes. */
  private AccessLists derived(List<ACL> root) {
    List<String> nodes = new ArrayList<>();
    for (ACL entry : root) {
      boolean byPassword = entry.getId().getScheme().equals(Identity.DIGEST);
      if (entry.getPerms() == Perms.ALL
          && (options.credentials() == null || byPassword)
          && isSupported(entry)) {
        // This skips the creator's other identities, such as a certificate that all clients share.
        nodes.add(Identity.of(entry.getId()).text());
      }
    }
    return nodes.isEmpty() ? AccessLists.HIDDEN : AccessLists.ofNodes(nodes);
  }

  private static boolean isSupported(ACL entry) {
    try {
      Identity.of(entry.getId());
      return true;
    } catch (IllegalArgumentException notOurs) {
      return false;
    }
  }

  /** Returns the access lists with which this JVM would create the cluster. */
  private AccessLists wanted() {
    return options.identities().isEmpty()
        ? AccessLists.OPEN
        : AccessLists.ofNodes(options.identities());
  }

  /** Reads the document again when it changes. */
  private final class Follower implements Watcher {
    private final ZooKeeper zooKeeper;

    Follower(ZooKeeper zooKeeper) {
      this.zooKeeper = zooKeeper;
    }

    @Override
    public void process(WatchedEvent event) {
      if (event.getType() != Event.EventType.None && zooKeeper.getState().isAlive()) {
        follow(zooKeeper, code -> {});
      }
    }
  }
}
