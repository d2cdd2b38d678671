package io.pacekeeper.zookeeper;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreProvider;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.store.CommitSize;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Offers ZooKeeper to {@code pk}, the web page and the Spring Boot starter. */
@ToolApi
public final class ZooKeeperProvider implements StoreProvider {
  @Override
  public String scheme() {
    return "zookeeper";
  }

  @Override
  public void check(StoreSettings settings) {
    client(settings);
  }

  @Override
  public ClusterClient connect(StoreSettings settings, boolean create) {
    ZooKeeperClusterClient.Builder builder = client(settings);
    return (create ? builder.creating() : builder).connect();
  }

  @Override
  public boolean exists(StoreSettings settings) {
    return client(settings).exists();
  }

  @Override
  public void checkSize(
      StoreSettings settings,
      Transaction commit,
      Map<DocumentKey, UnknownFields> fields,
      int users) {
    CommitSize.check(client(settings).options(), commit, fields, users);
  }

  @Override
  public NodeBuilder<?> node(NodeConnection connection) {
    return connect(ZooKeeperNode.builder(servers(connection.store())), connection);
  }

  static NodeBuilder<?> connect(ZooKeeperNode.Builder builder, NodeConnection connection) {
    StoreSettings settings = connection.store();
    set(settings.chroot(), builder::chroot);
    set(settings.cluster(), builder::cluster);
    set(settings.credentials(), given -> builder.credentials(given.user(), given.password()));
    settings.properties().forEach(builder::property);
    builder.noCredentials(settings.noCredentials());
    set(connection.sessionTimeout(), builder::sessionTimeout);
    set(connection.companionLog(), builder::companionLog);
    return builder;
  }

  private static ZooKeeperClusterClient.Builder client(StoreSettings settings) {
    ZooKeeperClusterClient.Builder builder = ZooKeeperClusterClient.builder(servers(settings));
    set(settings.chroot(), builder::chroot);
    set(settings.cluster(), builder::cluster);
    set(settings.timeout(), builder::timeout);
    set(settings.credentials(), given -> builder.credentials(given.user(), given.password()));
    settings.properties().forEach(builder::property);
    return builder.noCredentials(settings.noCredentials());
  }

  private static String servers(StoreSettings settings) {
    return settings.address().replaceFirst("^zookeeper://", "");
  }

  private static <T> void set(@Nullable T value, Consumer<T> option) {
    if (value != null) {
      option.accept(value);
    }
  }
}
