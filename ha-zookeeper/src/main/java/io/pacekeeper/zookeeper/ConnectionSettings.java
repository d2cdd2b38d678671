package io.pacekeeper.zookeeper;

import io.pacekeeper.api.ToolApi;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What the builder of a node was told about its connection, for another store. In Spring every
 * store is customized through that builder.
 */
@ToolApi
public record ConnectionSettings(
    StoreSettings store, Duration sessionTimeout, @Nullable Path companionLog) {
  /**
   * Returns the settings of a builder, with another address.
   *
   * @throws IllegalArgumentException if one exists only for ZooKeeper
   */
  public static ConnectionSettings of(ZooKeeperNode.Builder builder, String address) {
    ZooKeeperOptions given = builder.connection();
    if (!given.identities().isEmpty()) {
      throw new IllegalArgumentException(
          "nodeIdentities is only for ZooKeeper: leave it out, and use pk access grant");
    }
    String chroot = given.chroot().equals(ZooKeeperOptions.DEFAULT_CHROOT) ? null : given.chroot();
    return new ConnectionSettings(
        new StoreSettings(address, chroot, null, given.credentials(), null, given.properties()),
        given.sessionTimeout(),
        builder.logFolder());
  }
}
