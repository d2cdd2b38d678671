package io.pacekeeper.web;

import com.google.common.collect.Lists;
import com.google.common.net.InetAddresses;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who sent a request, and how. The connection decides that. Headers can take a right away; only
 * those of a trusted proxy can say that the browser used TLS.
 *
 * @param address the nearest address that is not a trusted proxy; failed logins count for it
 * @param name the address for the log
 * @param authority the host and port that the browser asked for, in lower case
 * @param local whether the browser is on this machine, and asked for it by a name of loopback
 * @param tls whether the browser used TLS
 * @param untrustedProxy whether somebody who is not a trusted proxy sent forwarded headers
 */
record Caller(
    String address,
    String name,
    String authority,
    boolean local,
    boolean tls,
    boolean untrustedProxy) {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  static Caller of(HttpServletRequest request, List<TrustedProxy> proxies) {
    OriginalRequest original = OriginalRequest.of(request);
    InetAddress peer = original.peer();
    boolean trusted = isTrusted(peer, proxies);
    String authority = authority(original, trusted).toLowerCase(Locale.ROOT);
    // A proxy that sends no header at all must not make its clients local.
    boolean direct = !trusted && !original.isForwarded();
    // A site can point a name of its own at this machine.
    boolean local =
        direct && peer != null && peer.isLoopbackAddress() && LOOPBACK.contains(host(authority));
    InetAddress client = client(original, proxies);
    String address = client == null ? "an unknown address" : InetAddresses.toAddrString(client);
    return new Caller(
        address,
        original.addressReplaced() ? address + " for " + request.getRemoteAddr() : address,
        authority,
        local,
        usedTls(original, trusted),
        !trusted && original.isForwarded());
  }

  String host() {
    return host(authority);
  }

  String port() {
    return host().equals(authority) ? defaultPort() : authority.substring(host().length() + 1);
  }

  /** Returns the {@code Origin} that the page itself sends. */
  String origin() {
    return (tls ? "https://" : "http://") + (port().equals(defaultPort()) ? host() : authority);
  }

  private String defaultPort() {
    return tls ? "443" : "80";
  }

  private static String host(String authority) {
    return authority.replaceFirst(":\\d+$", "");
  }

  private static String authority(OriginalRequest original, boolean trusted) {
    List<String> forwarded = original.entries("X-Forwarded-Host");
    if (trusted && !forwarded.isEmpty()) {
      return forwarded.get(0);
    }
    String host = original.host();
    if (host != null) {
      return host;
    }
    // HTTP/2 has no Host header, and the container may have taken the name from a forwarded one.
    return trusted || !original.isForwarded()
        ? original.request().getServerName() + ":" + original.request().getServerPort()
        : "";
  }

  private static boolean usedTls(OriginalRequest original, boolean trusted) {
    List<String> schemes = original.entries("X-Forwarded-Proto");
    if (!schemes.stream().allMatch("https"::equalsIgnoreCase)) {
      return false;
    }
    return original.hasTls() || (trusted && !schemes.isEmpty());
  }

  /** Each proxy appends its own peer, so the list is true from its end to the first stranger. */
  private static @Nullable InetAddress client(
      OriginalRequest original, List<TrustedProxy> proxies) {
    InetAddress client = original.peer();
    if (original.addressReplaced()) {
      return client; // Tomcat has taken the end of the list, and may have believed too much of it.
    }
    for (String entry : Lists.reverse(original.entries("X-Forwarded-For"))) {
      InetAddress next = OriginalRequest.address(entry);
      if (next == null || !isTrusted(client, proxies)) {
        break;
      }
      client = next;
    }
    return client;
  }

  private static boolean isTrusted(@Nullable InetAddress address, List<TrustedProxy> proxies) {
    return address != null && proxies.stream().anyMatch(proxy -> proxy.has(address));
  }
}
