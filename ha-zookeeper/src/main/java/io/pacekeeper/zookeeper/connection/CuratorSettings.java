package io.pacekeeper.zookeeper.connection;

import org.apache.curator.framework.CuratorFramework;
import org.jspecify.annotations.Nullable;

/**
 * The settings that can be read from a Curator client in any state, without side effects. The
 * client's handle is not used: asking for it can replace it, and its session belongs to the
 * application.
 *
 * @param servers the ZooKeeper servers, as {@code host:port,host:port}
 * @param chroot the parent path of all clusters
 */
public record CuratorSettings(String servers, String chroot) {
  /** Reads the settings of a client. */
  public static CuratorSettings of(CuratorFramework client) {
    String connectString = client.getZookeeperClient().getCurrentConnectionString();
    int path = connectString.indexOf('/');
    String servers = path < 0 ? connectString : connectString.substring(0, path);
    String chroot = path < 0 ? "" : connectString.substring(path);
    return new CuratorSettings(
        servers, below(below(chroot, client.getNamespace()), ZooKeeperOptions.DEFAULT_CHROOT));
  }

  private static String below(String parent, @Nullable String path) {
    if (path == null || path.isEmpty()) {
      return parent;
    }
    String start = parent.endsWith("/") ? parent.substring(0, parent.length() - 1) : parent;
    return start + (path.startsWith("/") ? path : "/" + path);
  }
}
