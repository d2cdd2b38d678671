package io.pacekeeper.cli.shared;

import io.pacekeeper.api.HaException;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.connection.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * Which cluster, and how it is reached; each null where nothing was said.
 *
 * @param zooKeeper the servers, as {@code host:port,host:port}
 * @param chroot the path below which the clusters are
 * @param cluster the cluster's name; without one it is the only one that is there
 * @param credentials who asks, or null for nobody
 * @param timeout how long ZooKeeper may take to answer
 */
public record ConnectionSettings(
    @Nullable String zooKeeper,
    @Nullable String chroot,
    @Nullable String cluster,
    @Nullable Credentials credentials,
    @Nullable String timeout) {
  private static final String DEFAULT_ZOOKEEPER = "localhost:2181";

  /**
   * Connects to the cluster.
   *
   * @throws HaException if it cannot be reached, or a setting cannot be understood
   */
  ZooKeeperClusterClient connect() {
    try {
      return builder().connect();
    } catch (IllegalArgumentException e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Connects to the place of the cluster, and makes it where there is none.
   *
   * @throws HaException if ZooKeeper cannot be reached, or a setting cannot be understood
   */
  ZooKeeperClusterClient connectToNew() {
    try {
      return builder().creating().connect();
    } catch (IllegalArgumentException e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns a builder of a node of the cluster. */
  public ZooKeeperNode.Builder node() {
    if (cluster == null) {
      throw new HaException(
          "the cluster has no name: use --cluster NAME, or set PACEKEEPER_CLUSTER");
    }
    ZooKeeperNode.Builder builder =
        ZooKeeperNode.builder(zooKeeper == null ? DEFAULT_ZOOKEEPER : zooKeeper).cluster(cluster);
    if (chroot != null) {
      builder.chroot(chroot);
    }
    return credentials == null
        ? builder
        : builder.credentials(credentials.user(), credentials.password());
  }

  /** Returns a builder of the cluster's page, which gets no credentials. */
  public ClusterPage.Builder page() {
    ClusterPage.Builder builder =
        ClusterPage.builder(zooKeeper == null ? DEFAULT_ZOOKEEPER : zooKeeper);
    if (chroot != null) {
      builder.chroot(chroot);
    }
    if (cluster != null) {
      builder.cluster(cluster);
    }
    return timeout == null ? builder : builder.timeout(CommandInput.duration("--timeout", timeout));
  }

  private ZooKeeperClusterClient.Builder builder() {
    ZooKeeperClusterClient.Builder builder =
        ZooKeeperClusterClient.builder(zooKeeper == null ? DEFAULT_ZOOKEEPER : zooKeeper);
    if (chroot != null) {
      builder.chroot(chroot);
    }
    if (cluster != null) {
      builder.cluster(cluster);
    }
    if (timeout != null) {
      builder.timeout(CommandInput.duration("--timeout", timeout));
    }
    if (credentials != null) {
      builder.credentials(credentials.user(), credentials.password());
    }
    return builder;
  }
}
