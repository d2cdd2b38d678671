package io.pacekeeper.zookeeper.connection;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/**
 * The servers of an ensemble, in the order in which a client tries them. Unlike ZooKeeper's own
 * list, it lets a client leave its server at any time, and makes the connect timeout independent of
 * the session timeout.
 */
final class EnsembleServers implements HostProvider {
  private final HostProvider servers;
  private final int shares;

  /**
   * Creates the list.
   *
   * @param connectTimeout how long to try one server before the next, if there are several
   */
  EnsembleServers(String connectString, Duration sessionTimeout, Duration connectTimeout) {
    this.servers =
        new StaticHostProvider(new ConnectStringParser(connectString).getServerAddresses());
    long wanted = sessionTimeout.toMillis() / Math.max(1, connectTimeout.toMillis());
    this.shares =
        servers.size() == 1 ? 1 : Math.max(servers.size(), (int) Math.min(wanted, 1_000_000));
  }

  /**
   * Returns the number by which the client divides the session timeout to get its connect timeout.
   */
  @Override
  public int size() {
    return shares;
  }

  /**
   * Returns the next server. Skips the delay after a full round, because the client pauses before
   * each server anyway.
   */
  @Override
  public InetSocketAddress next(long spinDelay) {
    return servers.next(servers.size() == 1 ? spinDelay : 0);
  }

  @Override
  public void onConnected() {
    servers.onConnected();
  }

  /** Keeps the list, and makes the client leave its current server. */
  @Override
  public boolean updateServerList(Collection<InetSocketAddress> same, InetSocketAddress current) {
    return true;
  }
}
