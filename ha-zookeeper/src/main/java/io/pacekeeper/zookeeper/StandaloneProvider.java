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
import io.pacekeeper.zookeeper.standalone.StandaloneFolder;
import java.nio.file.Path;
import java.util.Map;

/** Offers a standalone node at {@code standalone://FOLDER}. */
@ToolApi
public final class StandaloneProvider implements StoreProvider {
  private final ZooKeeperProvider zooKeeper = new ZooKeeperProvider();

  @Override
  public String scheme() {
    return "standalone";
  }

  @Override
  public void check(StoreSettings settings) {
    // The node need not run yet.
    zooKeeper.check(at("localhost:1", settings));
  }

  @Override
  public ClusterClient connect(StoreSettings settings, boolean create) {
    return zooKeeper.connect(at(StandaloneFolder.address(folder(settings)), settings), create);
  }

  @Override
  public boolean isStandalone() {
    return true;
  }

  @Override
  public void checkSize(
      StoreSettings settings,
      Transaction commit,
      Map<DocumentKey, UnknownFields> fields,
      int users) {
    zooKeeper.checkSize(at("localhost:1", settings), commit, fields, users);
  }

  @Override
  public NodeBuilder<?> node(NodeConnection connection) {
    return ZooKeeperProvider.connect(
        ZooKeeperNode.standalone(folder(connection.store())), connection);
  }

  private static Path folder(StoreSettings settings) {
    return Path.of(settings.address().replaceFirst("^standalone://", ""));
  }

  private static StoreSettings at(String servers, StoreSettings settings) {
    return new StoreSettings(
        servers,
        settings.chroot(),
        settings.cluster(),
        settings.credentials(),
        settings.timeout(),
        settings.properties(),
        settings.noCredentials());
  }
}
