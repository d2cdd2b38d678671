package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.Optional;

/** Lets a server of a test be reached at an address of this machine that is not on loopback. */
@ToolApi
public final class OwnNetwork {
  /** The reason to skip a test unless the network {@link #exists}. */
  public static final String MISSING = "this machine has only loopback addresses";

  private OwnNetwork() {}

  public static boolean exists() {
    return address().isPresent();
  }

  /** Returns a way to a server on loopback. No other machine can use it. */
  public static TcpProxy to(String server) {
    return new TcpProxy(address().orElseThrow(() -> new IllegalStateException(MISSING)), server);
  }

  private static Optional<InetAddress> address() {
    try {
      for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        // Other tests create and delete bridges, whose names begin like this.
        if (card.isUp() && !card.isPointToPoint() && !card.getName().startsWith("pk")) {
          for (InetAddress address : Collections.list(card.getInetAddresses())) {
            if (address instanceof Inet4Address && !address.isLoopbackAddress()) {
              return Optional.of(address);
            }
          }
        }
      }
      return Optional.empty();
    } catch (SocketException e) {
      throw new UncheckedIOException(e);
    }
  }
}
