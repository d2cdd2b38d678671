package io.pacekeeper.zookeeper.connection;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.utils.ThreadUtils;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.jspecify.annotations.Nullable;

/**
 * What a node takes from a Curator client of the application. Up to Curator 5.5, a started client
 * replaces its connect string with one that has no path (CURATOR-593). Its session keeps the path.
 *
 * @param servers the ZooKeeper servers, as {@code host:port,host:port}
 * @param chroot the parent path of all clusters
 * @param path whether the chroot has the path that the application gave its client
 */
public record CuratorSettings(String servers, String chroot, PathState path) {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

  /** What is known about the path of the client's connect string. */
  public enum PathState {
    KEPT,
    /** Another JVM with the same settings may get another path. */
    UNRELIABLE,
    LOST
  }

  /** Reads the settings of a client. */
  public static CuratorSettings of(CuratorFramework client) {
    String connectString = client.getZookeeperClient().getCurrentConnectionString();
    int path = connectString.indexOf('/');
    String servers = path < 0 ? connectString : connectString.substring(0, path);
    String chroot = path < 0 ? "" : connectString.substring(path);
    return new CuratorSettings(
        servers,
        below(below(chroot, client.getNamespace()), ZooKeeperOptions.DEFAULT_CHROOT),
        pathState(client, path >= 0));
  }

  private static PathState pathState(CuratorFramework client, boolean hasPath) {
    if (client.getState() != CuratorFrameworkState.STARTED) {
      return PathState.KEPT;
    } else if (!hasPath && hasSessionBelowRoot(client)) {
      return PathState.LOST;
    }
    String version = CuratorFramework.class.getPackage().getImplementationVersion();
    return version != null && version.matches("5\\.[0-5]\\..*")
        ? PathState.UNRELIABLE
        : PathState.KEPT;
  }

  /** Only a session at the root sees ZooKeeper's own znodes. In doubt the answer is no. */
  private static boolean hasSessionBelowRoot(CuratorFramework client) {
    // Asking for a handle that is not connected can replace it, and it belongs to the application.
    if (!client.getZookeeperClient().isConnected()) {
      return false;
    }
    CompletableFuture<Code> answer = new CompletableFuture<>();
    try {
      client
          .getZookeeperClient()
          .getZooKeeper()
          .exists(
              ZooDefs.CONFIG_NODE,
              false,
              (rc, path, context, stat) -> answer.complete(Code.get(rc)),
              null);
      return answer.get(ANSWER_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS) == Code.NONODE;
    } catch (Exception e) {
      ThreadUtils.checkInterrupted(e);
      return false;
    }
  }

  private static String below(String parent, @Nullable String path) {
    if (path == null || path.isEmpty()) {
      return parent;
    }
    String start = parent.endsWith("/") ? parent.substring(0, parent.length() - 1) : parent;
    return start + (path.startsWith("/") ? path : "/" + path);
  }
}
