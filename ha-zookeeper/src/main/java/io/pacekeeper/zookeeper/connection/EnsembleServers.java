package io.pacekeeper.zookeeper.connection;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.jspecify.annotations.Nullable;

/**
 * The servers of a ZooKeeper ensemble, in the order in which a client tries them. Used only by the
 * client's send thread. It differs from ZooKeeper's own list in three ways:
 *
 * <ul>
 *   <li>The client can be made to leave its current server at any time.
 *   <li>The connect timeout is independent of the session timeout.
 *   <li>If a host name has several addresses, they are tried in turn.
 * </ul>
 *
 * <p>A node leaves a server that has not answered for a quarter of the lease. That is useful even
 * if the connect string has only one entry, because the entry may be a load balancer. If the
 * balancer picks the silent server again, the node loses one connect timeout, which is an eighth of
 * the lease.
 *
 * <p>If all servers are that slow, the nodes keep changing servers. That does little harm, because
 * their leases are then about to expire anyway.
 */
final class EnsembleServers implements HostProvider {
  private final HostProvider servers;
  private final int shares;

  /** For each entry, the address that was tried last. */
  private final Map<String, InetSocketAddress> tried = new HashMap<>();

  private long triedNanos = System.nanoTime();

  /**
   * Creates the list.
   *
   * @param connectTimeout how long one attempt to connect may take
   */
  EnsembleServers(String connectString, Duration sessionTimeout, Duration connectTimeout) {
    this.servers =
        new StaticHostProvider(new ConnectStringParser(connectString).getServerAddresses());
    long wanted = sessionTimeout.toMillis() / Math.max(1, connectTimeout.toMillis());
    this.shares = Math.max(servers.size(), (int) Math.min(wanted, 1_000_000));
  }

  /**
   * Returns the number by which the client divides the session timeout to get its connect timeout.
   */
  @Override
  public int size() {
    return shares;
  }

  /**
   * Returns the next server. The client pauses before each server anyway, so the delay after a full
   * round only keeps quick failures of a single entry apart.
   */
  @Override
  public InetSocketAddress next(long spinDelay) {
    long passed = Duration.ofNanos(System.nanoTime() - triedNanos).toMillis();
    InetSocketAddress any = servers.next(servers.size() == 1 ? Math.max(0, spinDelay - passed) : 0);
    // ZooKeeper may pick a silent address again and again.
    InetSocketAddress next = after(tried.get(Addresses.entry(any)), any);
    tried.put(Addresses.entry(any), next);
    triedNanos = System.nanoTime();
    return next;
  }

  /** Begins at a random address, or all clients would use one server, and wait if it is silent. */
  private static InetSocketAddress after(@Nullable InetSocketAddress last, InetSocketAddress any) {
    List<InetSocketAddress> all = any.isUnresolved() ? List.of(any) : Addresses.of(any);
    int index = last == null ? -1 : all.indexOf(last);
    return all.get(
        index < 0 ? ThreadLocalRandom.current().nextInt(all.size()) : (index + 1) % all.size());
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
