package io.pacekeeper.runtime.peer;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host and a port.
 *
 * @param host a name or an IP address, without brackets
 * @param port 0 if none was given
 */
record PeerAddress(String host, int port) {
  static final int MAX_PORT = 0xFFFF;

  private static final Pattern FORM =
      Pattern.compile("(?:(\\w[\\w.-]{0,253})|\\[([\\p{XDigit}:.]{2,45})])(?::([1-9]\\d{0,4}))?");

  /** Reads {@code host} or {@code host:port} without a lookup. Returns null if it is neither. */
  static @Nullable PeerAddress parse(String text) {
    boolean bare = text.contains(":") && InetAddresses.isInetAddress(text);
    Matcher parts = FORM.matcher(bare ? "[" + text + "]" : text);
    if (!parts.matches()) {
      return null;
    }
    String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
    int port = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
    boolean name = parts.group(1) != null && !host.matches("[\\d.]+");
    return port <= MAX_PORT && (name || InetAddresses.isInetAddress(host))
        ? new PeerAddress(host, port)
        : null;
  }

  /** Leaves out the scope of an IPv6 address, which means nothing on another host. */
  static PeerAddress of(InetAddress address, int port) {
    return new PeerAddress(address.getHostAddress().replaceFirst("%.*", ""), port);
  }

  /** Returns the IP address, or null if the host is a name. */
  @Nullable InetAddress literal() {
    return InetAddresses.isInetAddress(host) ? InetAddresses.forString(host) : null;
  }

  /** Returns whether it is a multicast or the broadcast address. */
  boolean isOfMany() {
    InetAddress literal = literal();
    return host.equals("255.255.255.255") || (literal != null && literal.isMulticastAddress());
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
