package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.Optional;

/** Makes a test's server reachable at a non-loopback address of this machine. */
@ToolApi
public final class OwnNetwork {
  /** The message for skipping a test because {@link #exists} is false. */
  public static final String MISSING = "this machine has only loopback addresses";

  private OwnNetwork() {}

  public static boolean exists() {
    return address().isPresent();
  }

  /**
   * Returns a proxy that listens at a non-loopback address, and forwards to a server on loopback.
   * The proxy accepts connections only from this machine.
   */
  public static TcpProxy to(String server) {
    return new TcpProxy(address().orElseThrow(() -> new IllegalStateException(MISSING)), server);
  }

  private static Optional<InetAddress> address() {
    try {
      for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        // Skip the bridges named "pk...", which other tests create and delete at any time.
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
