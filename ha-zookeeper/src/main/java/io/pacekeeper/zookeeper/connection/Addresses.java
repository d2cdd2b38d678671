package io.pacekeeper.zookeeper.connection;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** One entry of a connect string may be a name for several servers. */
final class Addresses {
  private Addresses() {}

  /** Returns the addresses of an entry in a fixed order, or the entry if it has none. May block. */
  static List<InetSocketAddress> of(InetSocketAddress entry) {
    try {
      return Arrays.stream(InetAddress.getAllByName(entry.getHostString()))
          .distinct()
          .sorted(Comparator.comparing(InetAddress::getHostAddress))
          .map(address -> new InetSocketAddress(address, entry.getPort()))
          .toList();
    } catch (UnknownHostException e) {
      return List.of(entry);
    }
  }

  /**
   * Returns whether an entry of the connect string resolves only to loopback addresses. May block
   * on a DNS lookup.
   */
  static boolean areLoopback(InetSocketAddress entry) {
    return of(entry).stream()
        .allMatch(server -> !server.isUnresolved() && server.getAddress().isLoopbackAddress());
  }

  /** Returns the entry that an address has come from. */
  static String entry(InetSocketAddress server) {
    return server.getHostString() + ":" + server.getPort();
  }

  /** Returns the entry, followed by the IP address if the entry is a name. */
  static String describe(InetSocketAddress server) {
    InetAddress address = server.getAddress();
    return address == null || address.getHostAddress().equals(server.getHostString())
        ? entry(server)
        : entry(server) + " (" + address.getHostAddress() + ")";
  }
}
