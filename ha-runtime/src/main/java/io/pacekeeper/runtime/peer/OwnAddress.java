package io.pacekeeper.runtime.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the address at which other nodes most likely reach this one. The host's name is no help:
 * Debian maps it to 127.0.1.1, and that of a container is unknown outside.
 */
final class OwnAddress {
  private OwnAddress() {}

  static InetAddress towards(List<InetSocketAddress> servers) throws SocketException {
    return choose(servers.stream().flatMap(OwnAddress::routeTo), ofInterfaces());
  }

  /** Prefers the address from which the store is reached, since all nodes reach that network. */
  static InetAddress choose(Stream<InetAddress> routes, List<InetAddress> interfaces) {
    Comparator<InetAddress> ipv4First = Comparator.comparing(one -> one instanceof Inet6Address);
    return routes
        .filter(OwnAddress::isForOthers)
        .findFirst()
        .or(() -> interfaces.stream().filter(OwnAddress::isForOthers).sorted(ipv4First).findFirst())
        .orElse(InetAddress.getLoopbackAddress());
  }

  private static boolean isForOthers(InetAddress address) {
    return !address.isLoopbackAddress()
        && !address.isLinkLocalAddress()
        && !address.isAnyLocalAddress();
  }

  /** Connecting a UDP socket asks the routing table, and sends nothing. */
  private static Stream<InetAddress> routeTo(InetSocketAddress server) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(server.getHostString(), server.getPort()));
      return Stream.of(socket.getLocalAddress());
    } catch (IOException | UncheckedIOException noRoute) {
      return Stream.empty();
    }
  }

  private static List<InetAddress> ofInterfaces() throws SocketException {
    List<NetworkInterface> all = Collections.list(NetworkInterface.getNetworkInterfaces());
    // Bridges and tunnels are made after the real interfaces.
    all.sort(Comparator.comparingInt(NetworkInterface::getIndex));
    List<InetAddress> addresses = new ArrayList<>();
    for (NetworkInterface one : all) {
      try {
        if (one.isUp()) {
          one.inetAddresses().forEach(addresses::add);
        }
      } catch (SocketException e) {
        // It was removed just now, as that of a container is.
      }
    }
    return addresses;
  }
}
