package io.pacekeeper.web;

import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** What {@link ClusterPage.Builder} was told. */
record PageSettings(
    String servers,
    List<Consumer<ZooKeeperClusterClient.Builder>> connection,
    Set<String> hosts,
    List<TrustedProxy> proxies,
    boolean changes,
    Duration sessionLength,
    Duration idleTimeout,
    int maxViewers) {
  /** Returns a builder of a connection without credentials. */
  ZooKeeperClusterClient.Builder client() {
    ZooKeeperClusterClient.Builder builder = ZooKeeperClusterClient.builder(servers);
    connection.forEach(setting -> setting.accept(builder));
    return builder;
  }
}
