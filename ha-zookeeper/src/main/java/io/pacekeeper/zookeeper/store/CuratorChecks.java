package io.pacekeeper.zookeeper.store;

import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.zookeeper.connection.CuratorSettings.PathState;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Checks a node that was built from a Curator client, for what it could not take from the client:
 * the path and the login. It never changes the path, because a cluster may work there. All layers
 * of a node share it. Thread-safe.
 */
public final class CuratorChecks {
  private static final BackgroundLog log = new BackgroundLog(CuratorChecks.class);

  private final PathState path;

  /** From then on the node knows its cluster, and may create it again in a wiped store. */
  private final AtomicBoolean admitted = new AtomicBoolean();

  public CuratorChecks(PathState path) {
    this.path = path;
  }

  /** Calls one of the three callbacks, without blocking. */
  void beforeCreating(
      ZooKeeper zooKeeper,
      ZooKeeperOptions options,
      Runnable allowed,
      Consumer<String> refused,
      Consumer<Code> disconnected) {
    if (path != PathState.LOST || admitted.get()) {
      allowed.run();
      return;
    }
    zooKeeper.exists(
        options.paths().root(),
        false,
        (rc, root, context, stat) -> {
          if (Code.get(rc) == Code.NONODE) {
            refused.accept(
                "its Curator client has lost the path of its connect string, so it does not create a second cluster at %s: use %s, with that path for /PATH"
                    .formatted(root, builder(options, "/PATH")));
          } else if (ZooKeeperErrors.isLossOfConnection(Code.get(rc))) {
            disconnected.accept(Code.get(rc));
          } else {
            allowed.run();
          }
        },
        null);
  }

  /** The node has found or created its cluster. Warns the first time. */
  void admitted(ZooKeeperOptions options, boolean isOpen) {
    if (admitted.getAndSet(true)) {
      return;
    }
    if (path != PathState.KEPT) {
      log.warn(
          "a started client of Curator up to 5.5 can lose the path of its connect string, and then two clusters form: if all nodes log the same path, keep it with {}",
          builder(options, ""));
    }
    if (isOpen && !options.isProtecting()) {
      log.warn(
          "{} is open to everybody, because a node takes no login from a Curator client: give credentials to all nodes, then run pk access protect",
          options.describe());
    }
  }

  private static String builder(ZooKeeperOptions options, String above) {
    return "ZooKeeperNode.builder(\"%s\").chroot(\"%s\")"
        .formatted(options.connectString(), above + options.chroot());
  }
}
