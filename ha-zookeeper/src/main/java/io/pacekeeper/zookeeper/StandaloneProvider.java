package io.pacekeeper.zookeeper;

import io.pacekeeper.api.ToolApi;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreProvider;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.standalone.StandaloneFolder;
import java.nio.file.Path;
import java.time.Duration;

/** Lets {@code pk} and the web page reach a standalone node at {@code standalone://FOLDER}. */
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
    Path folder = Path.of(settings.address().replaceFirst("^standalone://", ""));
    return zooKeeper.connect(at(StandaloneFolder.address(folder), settings), create);
  }

  @Override
  public NodeBuilder<?> node(StoreSettings settings, Duration sessionTimeout, Path companionLog) {
    throw new IllegalArgumentException(
        "a standalone cluster has only one node: for more, start a server with pk zookeeper");
  }

  private static StoreSettings at(String servers, StoreSettings settings) {
    return new StoreSettings(
        servers,
        settings.chroot(),
        settings.cluster(),
        settings.credentials(),
        settings.timeout(),
        settings.properties());
  }
}
