package io.pacekeeper.zookeeper.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.EnsembleMembers;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node from creating an open cluster, which everybody can write to. Also keeps a node with
 * external agents from joining an open cluster. These checks are skipped if the user has set {@code
 * noCredentials}, or if the connect string and all members of the ensemble are on loopback. Each
 * store connection has its own instance. Thread-safe.
 *
 * <p>A node without agents may join an open cluster that already exists, such as one that an older
 * Pacekeeper has created. Having joined, that node may also recreate the open cluster if ZooKeeper
 * loses its data. The node loses that right when its JVM restarts.
 */
final class OpenClusterGuard {
  private static final String SETTING = "noCredentials(true) or pacekeeper.no-credentials=true";

  private final ZooKeeperOptions options;
  private final ZnodePaths paths;
  private final AccessTracker access;
  private final boolean ofNode;

  /** Whether the cluster was open to everybody when this client last joined it. */
  private boolean wasOpen;

  private boolean runsAgents;

  /** Null until they are read, and if the servers do not show them. */
  private volatile @Nullable EnsembleMembers members;

  OpenClusterGuard(ZooKeeperOptions options, AccessTracker access, boolean ofNode) {
    this.options = options;
    this.paths = options.paths();
    this.access = access;
    this.ofNode = ofNode;
  }

  /**
   * Asks for the ensemble's members, because {@code localhost} may be one of several servers, or a
   * tunnel. ZooKeeper answers in order, so they are known when any later request is answered.
   */
  void readMembers(ZooKeeper zooKeeper) {
    zooKeeper.getConfig(
        false,
        (rc, _, _, data, _) -> {
          Code code = Code.get(rc);
          if (code == Code.OK) {
            members = EnsembleMembers.parse(data == null ? "" : new String(data, UTF_8));
          } else if (!ZooKeeperErrors.isLossOfConnection(code)) {
            members = null;
          }
        },
        null);
  }

  /**
   * Returns why a missing znode must not be created with this access list, or null if it may be.
   */
  synchronized @Nullable String refusalToCreate(String path, List<ACL> list) {
    // ZooKeeper's administrator may have created the cluster's root znode in advance. The cluster
    // then comes into being when its folder of leases is created, so check that path too.
    boolean createsCluster = path.equals(paths.root()) || path.equals(paths.container(Kind.LEASE));
    if (!createsCluster || !AccessTracker.isOpen(list) || wasOpen || mayBeOpen()) {
      return null;
    }
    return "%s does not exist, and would be open to everybody who reaches ZooKeeper: %s, or accept that with %s"
            .formatted(options.describe(), protection(path), ofNode ? SETTING : "--no-credentials")
        + whyLoopbackIsNotExempt();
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

  /** Returns why this client must not join the existing cluster, or null if it may. */
  synchronized @Nullable String refusalToJoin() {
    boolean open = access.lists().areOpen();
    if (open && runsAgents && !mayBeOpen()) {
      return refusalOfAgents();
    }
    wasOpen = open;
    return null;
  }

  /**
   * Records that the node runs external agents. Throws if the node has already joined an open
   * cluster in which agents are not allowed.
   *
   * @param zooKeeper the connected client, or null. Before throwing, this method uses the client to
   *     check whether the cluster has been protected in the meantime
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

  /**
   * Reads the cluster's access settings again, because no watch tells a running node that its
   * cluster has been protected.
   */
  private void readRoles(ZooKeeper zooKeeper) {
    CountDownLatch read = new CountDownLatch(1);
    zooKeeper.sync(paths.root(), (rc, path, context) -> {}, null);
    access.read(zooKeeper, code -> read.countDown());
    try {
      var _ = read.await(options.serverTimeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String refusalOfAgents() {
    return "%s is open, so everybody who reaches ZooKeeper could run programs through this node's agents: accept that with --no-credentials, %s, until all nodes have a credentials file and you have run pk access protect"
            .formatted(options.describe(), SETTING)
        + whyLoopbackIsNotExempt();
  }

  private String whyLoopbackIsNotExempt() {
    EnsembleMembers known = members;
    return known != null && options.isOnLoopback()
        ? " (its ensemble is not on loopback: %s)".formatted(String.join(", ", known.hosts()))
        : "";
  }

  /**
   * Returns whether an open cluster is acceptable. May block on DNS lookups, so check other
   * conditions first.
   */
  private boolean mayBeOpen() {
    EnsembleMembers known = members;
    return options.noCredentials()
        || (known != null && options.isOnLoopback() && known.areOnLoopback());
  }
}
