package io.pacekeeper.zookeeper.store;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client from creating a cluster that is open to everybody, and a node with agents from
 * joining one. Neither is refused if the user has asked for it, or if all servers are on loopback.
 *
 * <p>Suppose that {@code node1} has no credentials, and finds an open cluster of an older version
 * at {@code zk1:2181}. It joins, and creates that cluster again if ZooKeeper loses its data. A new
 * JVM that finds ZooKeeper empty is refused. Each layer has its own guard. Thread-safe.
 */
final class OpenClusterGuard {
  private static final String SETTING = "noCredentials(true) or pacekeeper.no-credentials=true";

  private final ZooKeeperOptions options;
  private final ZnodePaths paths;
  private final AccessTracker access;
  private final boolean ofNode;

  /** Whether the cluster was open when this client was last admitted. */
  private boolean wasOpen;

  private boolean runsAgents;

  OpenClusterGuard(ZooKeeperOptions options, AccessTracker access, boolean ofNode) {
    this.options = options;
    this.paths = options.paths();
    this.access = access;
    this.ofNode = ofNode;
  }

  /** Returns why a missing znode must not be created with this access list, or null. */
  synchronized @Nullable String refusalToCreate(String path, List<ACL> list) {
    // An empty root is no cluster yet, because the ensemble's owner may have prepared it.
    boolean createsCluster = path.equals(paths.root()) || path.equals(paths.container(Kind.LEASE));
    if (!createsCluster || !AccessTracker.isOpen(list) || wasOpen || mayBeOpen()) {
      return null;
    }
    return "%s does not exist, and would be open to everybody who reaches ZooKeeper: %s, or accept that with %s"
        .formatted(options.describe(), protection(path), ofNode ? SETTING : "--no-credentials");
  }

  private String protection(String missing) {
    if (!missing.equals(paths.root())) {
      return "its znode is open already, so give credentials and run pk access protect";
    } else if (!ofNode) {
      return "give the nodes' user:password with --credentials-file";
    }
    return "give all nodes a file with user:password, as credentialsFile(path) or pacekeeper.credentials-file"
        + (options.hasLogin() ? ", or list their certificates or logins with nodeIdentities" : "");
  }

  /** Returns why this client must not use the cluster, which exists by now, or null. */
  synchronized @Nullable String refusalToJoin() {
    boolean open = access.lists().areOpen();
    if (open && runsAgents && !mayBeOpen()) {
      return refusalOfAgents();
    }
    wasOpen = open;
    return null;
  }

  /**
   * Notes that the node runs agents, or throws if it has joined an open cluster without them.
   *
   * @param zooKeeper the handle if it is connected; the refusal may wait for one answer of it
   */
  void admitAgents(@Nullable ZooKeeper zooKeeper) {
    if (tryToAdmitAgents()) {
      return;
    }
    if (zooKeeper != null) {
      readRoles(zooKeeper);
    }
    if (!tryToAdmitAgents()) {
      throw new HaException(refusalOfAgents());
    }
  }

  private synchronized boolean tryToAdmitAgents() {
    boolean allowed = !wasOpen || !access.lists().areOpen() || mayBeOpen();
    runsAgents |= allowed;
    return allowed;
  }

  /** No watch tells a running node that its cluster has become protected. */
  private void readRoles(ZooKeeper zooKeeper) {
    CountDownLatch read = new CountDownLatch(1);
    zooKeeper.sync(paths.root(), (rc, path, context) -> {}, null);
    access.read(zooKeeper, code -> read.countDown());
    try {
      var unused = read.await(options.serverTimeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String refusalOfAgents() {
    return "%s is open, so everybody who reaches ZooKeeper could run programs through this node's agents: accept that with --no-credentials, %s, until all nodes have a credentials file and you have run pk access protect"
        .formatted(options.describe(), SETTING);
  }

  /** Resolves the servers' names, and is therefore asked last. */
  private boolean mayBeOpen() {
    return options.noCredentials() || options.isOnLoopback();
  }
}
