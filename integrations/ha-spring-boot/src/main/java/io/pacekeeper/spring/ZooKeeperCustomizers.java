package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.ConnectionSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Builds a node that has a {@link NodeCustomizer}. Only this class needs ha-zookeeper. */
final class ZooKeeperCustomizers {
  private ZooKeeperCustomizers() {}

  static HaNode build(
      NodeConnection connection,
      Consumer<NodeBuilder<?>> before,
      List<NodeCustomizer> customizers,
      Consumer<NodeBuilder<?>> after) {
    NodeBuilder<?> real = connection.newBuilder();
    ZooKeeperNode.Builder builder =
        real instanceof ZooKeeperNode.Builder own ? own : standInFor(connection);
    before.accept(builder);
    customizers.forEach(customizer -> customizer.customize(builder));
    after.accept(builder);
    return builder.equals(real)
        ? builder.build()
        : NodeSetup.build(builder, ConnectionSettings.of(builder, connection).newBuilder());
  }

  /** Returns a builder that collects the options for another store, and never connects. */
  private static ZooKeeperNode.Builder standInFor(NodeConnection other) {
    StoreSettings given = other.store();
    StoreSettings nowhere =
        new StoreSettings(
            "localhost:1",
            null,
            null,
            given.credentials(),
            null,
            given.properties(),
            given.noCredentials());
    return (ZooKeeperNode.Builder)
        new NodeConnection(
                nowhere, other.sessionTimeout(), other.companionLog(), /* borrowed= */ Map::of)
            .newBuilder();
  }
}
