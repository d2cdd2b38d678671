package io.pacekeeper.zookeeper;

import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.zookeeper.access.AccessLists;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.BlockingLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/**
 * Rewrites the access lists of all znodes of a cluster. Lists that are already correct are left
 * alone, so the update can be interrupted and restarted at any time.
 */
final class AccessListUpdater {
  private static final SafeLog log = new SafeLog(AccessListUpdater.class);

  /** The prefix of a short-lived znode that tests whether the servers accept an access list. */
  private static final String TRIAL = "/access-trial-";

  private final ZooKeeperOptions options;
  private final ZnodePaths paths;
  private final BlockingLayer layer;

  AccessListUpdater(ZooKeeperOptions options, BlockingLayer layer) {
    this.options = options;
    this.paths = options.paths();
    this.layer = layer;
  }

  /** Handles a znode whose access list differs from the wanted one. */
  private interface Visit {
    void differs(ZooKeeper zooKeeper, String path, List<ACL> wanted)
        throws KeeperException, InterruptedException;
  }

  /** Rewrites the access lists that differ, and returns their number. */
  int rewrite(AccessLists lists) {
    int[] count = {0};
    visit(
        lists,
        (zooKeeper, path, wanted) -> {
          zooKeeper.setACL(path, wanted, -1);
          count[0]++;
        });
    return count[0];
  }

  /** Returns the znodes whose access list would be rewritten. */
  List<String> differing(AccessLists lists) {
    List<String> found = new ArrayList<>();
    visit(lists, (zooKeeper, path, wanted) -> found.add(path));
    return found;
  }

  /**
   * Restricts the root of an open cluster to this connection's identities, as the servers see them.
   * Also changes the root's version, so that a client that still takes the cluster for open cannot
   * create open znodes.
   */
  void takeRoot() {
    run(zooKeeper -> {
      zooKeeper.setACL(paths.root(), Ids.CREATOR_ALL_ACL, -1);
      zooKeeper.setData(paths.root(), new byte[0], -1);
    });
  }

  /**
   * Checks that the servers accept an identity in an access list. Call this before storing the
   * identity: if they rejected it, no znode could be created any more.
   */
  void requireUnderstood(Identity who) {
    List<ACL> list = new ArrayList<>(Ids.CREATOR_ALL_ACL);
    list.add(new ACL(Perms.READ, who.toId()));
    run(zooKeeper -> {
      try {
        zooKeeper.delete(
            zooKeeper.create(
                paths.root() + TRIAL, new byte[0], list, CreateMode.EPHEMERAL_SEQUENTIAL),
            -1);
      } catch (KeeperException.InvalidACLException e) {
        throw new HaException(
            "the ZooKeeper servers do not support "
                + who.scheme()
                + ", so "
                + who.name()
                + " cannot get a role: configure an authProvider for it on the servers",
            e);
      }
    });
  }

  private void visit(AccessLists lists, Visit visit) {
    run(zooKeeper -> {
      Map<String, List<ACL>> present =
          SubtreeAccess.read(zooKeeper, paths.root(), options.sessionTimeout());
      for (Map.Entry<String, List<ACL>> one : present.entrySet()) {
        String path = one.getKey();
        List<ACL> wanted = lists.of(paths, path);
        if (wanted != null && !ClusterAccess.areSame(one.getValue(), wanted)) {
          try {
            visit.differs(zooKeeper, path, wanted);
          } catch (KeeperException.NoNodeException gone) {
            log.debug("{} was deleted meanwhile", path);
          }
        }
      }
    });
  }

  private interface Work {
    void with(ZooKeeper zooKeeper) throws KeeperException, InterruptedException;
  }

  private void run(Work work) {
    ZooKeeper zooKeeper = layer.connected();
    try {
      work.with(zooKeeper);
    } catch (KeeperException e) {
      throw new HaException(
          e.code() == Code.NOAUTH
              ? "permission denied to change the access lists of "
                  + options.describe()
                  + ": this needs the role admin"
              : "not all access lists were checked, run the command again: "
                  + layer.errors().describe(e.code()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HaException(
          "interrupted before all access lists were checked: run the command again");
    }
  }
}
