package io.pacekeeper.zookeeper;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;

/**
 * Reads what the builder of a node was told about its connection. Spring's {@code NodeCustomizer}
 * gets that builder with every store.
 */
@ToolApi
public final class ConnectionSettings {
  private ConnectionSettings() {}

  /**
   * Returns the settings of a builder, for another store.
   *
   * @throws IllegalArgumentException if one exists only for ZooKeeper
   */
  public static NodeConnection of(ZooKeeperNode.Builder builder, NodeConnection other) {
    ZooKeeperOptions given = builder.connection();
    if (!given.identities().isEmpty()) {
      throw new IllegalArgumentException(
          "nodeIdentities is only for ZooKeeper: leave it out, and use pk access grant");
    }
    String chroot = given.chroot().equals(ZooKeeperOptions.DEFAULT_CHROOT) ? null : given.chroot();
    return new NodeConnection(
        new StoreSettings(
                other.store().address(),
                chroot,
                null,
                given.credentials(),
                null,
                given.properties())
            .withNoCredentials(given.noCredentials()),
        builder.chosenSessionTimeout(),
        builder.logFolder(),
        other.borrowed());
  }
}
