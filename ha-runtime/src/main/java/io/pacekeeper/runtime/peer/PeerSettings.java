package io.pacekeeper.runtime.peer;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.PeerEndpoint;
import java.net.InetAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The options of a peer port. Immutable. Its messages fit the builder, Spring and {@code pk}. */
public final class PeerSettings {
  /** No peer port. */
  public static final PeerSettings NONE = new PeerSettings(null, null, null, null);

  private static final Duration MAX_LIMIT = Duration.ofHours(24);

  final @Nullable Integer port;
  final @Nullable String bind;
  final @Nullable PeerAddress announced;
  private final @Nullable Duration limit;

  private PeerSettings(
      @Nullable Integer port,
      @Nullable String bind,
      @Nullable PeerAddress announced,
      @Nullable Duration limit) {
    this.port = port;
    this.bind = bind;
    this.announced = announced;
    this.limit = limit;
  }

  public PeerSettings withPort(int number) {
    if (number < 0 || number > PeerAddress.MAX_PORT) {
      throw new IllegalArgumentException("the peer port must be 0 to 65535, but it is " + number);
    }
    return new PeerSettings(number, bind, announced, limit);
  }

  public PeerSettings withBindAddress(String text) {
    PeerAddress address = PeerAddress.parse(text);
    if (address == null || address.port() != 0 || address.isOfMany()) {
      throw new IllegalArgumentException(
          "the peer bind address must be a name or an IP address of this host without a port, but it is '%s'"
              .formatted(text));
    }
    return new PeerSettings(port, address.host(), announced, limit);
  }

  public PeerSettings withAddress(String text) {
    PeerAddress address = PeerAddress.parse(text);
    InetAddress literal = address == null ? null : address.literal();
    if (address == null || address.isOfMany() || (literal != null && literal.isAnyLocalAddress())) {
      throw new IllegalArgumentException(
          "the peer address must be the host or host:port at which other nodes reach this one, but it is '%s'"
              .formatted(text));
    }
    return new PeerSettings(port, bind, address, limit);
  }

  public PeerSettings withLimit(Duration longest) {
    if (longest.compareTo(MAX_LIMIT) > 0) {
      throw new IllegalArgumentException(
          "the outage limit must be 24 hours or shorter, but it is "
              + Durations.format(Durations.atMostTenYears(longest)));
    }
    return new PeerSettings(port, bind, announced, longest);
  }

  /** Returns these settings if they fit each other and the lease, and throws otherwise. */
  public PeerSettings checked(Duration lease) {
    if (port == null && (bind != null || announced != null || limit != null)) {
      String option =
          bind != null ? "peer bind address" : announced != null ? "peer address" : "outage limit";
      throw new IllegalArgumentException(
          "the %s has no effect without a peer port: set a port, or remove that option"
              .formatted(option));
    }
    if (port != null && limit().compareTo(lease) < 0) {
      throw new IllegalArgumentException(
          "the outage limit must be at least the lease of %s, but it is %s"
              .formatted(Durations.format(lease), Durations.format(limit())));
    }
    return this;
  }

  /** Returns whether the node has a peer port. */
  public boolean isOn() {
    return port != null;
  }

  /** Returns how long the node may run on promises. */
  public Duration limit() {
    return limit == null ? PeerEndpoint.DEFAULT_LIMIT : limit;
  }
}
