package io.pacekeeper.lab.processes;

import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;

/** Chooses a node's store by its address. */
public final class NodeBuilders {
  private NodeBuilders() {}

  /** Takes a JDBC URL or ZooKeeper's servers. */
  public static NodeBuilder<?> of(String store, Duration sessionTimeout) {
    return store.startsWith("jdbc:")
        ? OnPostgres.builder(store, sessionTimeout)
        : ZooKeeperNode.builder(store).sessionTimeout(sessionTimeout);
  }

  /** Is loaded only when needed: the lab also runs on releases that have no such store. */
  private static final class OnPostgres {
    static NodeBuilder<?> builder(String url, Duration sessionTimeout) {
      return PostgresNode.builder(url).sessionTimeout(sessionTimeout);
    }
  }
}
