package io.pacekeeper.runtime.peer;

import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** The keys and the address of one peer. The loop sends, and the port's thread does the rest. */
final class PeerLink {
  private static final BackgroundLog LOG = new BackgroundLog(PeerLink.class);

  /** Finds the address of a name, and may block. */
  interface Resolver {
    InetAddress resolve(String host) throws UnknownHostException;
  }

  private final String self;
  private final PeerEndpoint endpoint;
  private final PeerAddress address;
  private final boolean named;
  private final PacketSeal out;
  private final PacketSeal in;
  private final Map<PeerMessage.Kind, RoundFilter> filters = new EnumMap<>(PeerMessage.Kind.class);
  private @Nullable Future<?> lookup;
  private volatile @Nullable InetSocketAddress target;
  private volatile boolean usedSinceLookup = true;
  private volatile boolean warned;

  PeerLink(PeerKeys keys, String self, String peer, PeerEndpoint endpoint)
      throws GeneralSecurityException {
    PeerAddress parsed = PeerAddress.parse(endpoint.address());
    if (parsed == null || parsed.port() == 0) {
      throw new IllegalArgumentException("its address is not host:port");
    }
    byte[] secret = keys.agree(endpoint.key());
    InetAddress literal = parsed.literal();
    this.self = self;
    this.endpoint = endpoint;
    this.address = parsed;
    this.named = literal == null;
    this.target = literal == null ? null : new InetSocketAddress(literal, parsed.port());
    this.out = keys.seal(secret, self, peer);
    this.in = keys.seal(secret, peer, self);
  }

  boolean connects(String incarnation, PeerEndpoint other) {
    return self.equals(incarnation) && endpoint.equals(other);
  }

  /** Returns the link that the peer's packets name. */
  long incoming() {
    return in.link;
  }

  void send(PeerMessage message, DatagramChannel channel) {
    usedSinceLookup = true;
    InetSocketAddress to = target;
    // Just after a new join, the keys are still those of the former incarnation.
    if (to != null && message.from().equals(self)) {
      try {
        channel.send(out.write(message.kind(), message.round()), to);
      } catch (IOException | UnsupportedAddressTypeException e) {
        warnOnce(e);
      }
    }
  }

  /** Returns the message of a packet, or null if it is forged, outdated or one too many. */
  @Nullable PeerMessage receive(ByteBuffer packet, long nowNanos) {
    PeerMessage message = in.read(packet);
    if (message == null) {
      return null;
    }
    RoundFilter filter = filters.computeIfAbsent(message.kind(), kind -> new RoundFilter(nowNanos));
    return filter.admits(message.round(), nowNanos) ? message : null;
  }

  /** Looks up a name that is in use. The first answer may be that of a pod's predecessor. */
  void lookUp(ExecutorService threads, Resolver resolver) {
    if (named && usedSinceLookup && (lookup == null || lookup.isDone())) {
      usedSinceLookup = false;
      lookup = threads.submit(() -> resolve(resolver));
    }
  }

  private void resolve(Resolver resolver) {
    try {
      target = new InetSocketAddress(resolver.resolve(address.host()), address.port());
    } catch (UnknownHostException e) {
      // A known address stays: the name service may be away together with the store.
      if (target == null) {
        warnOnce(e);
      }
    }
  }

  private void warnOnce(Exception cause) {
    if (!warned) {
      warned = true;
      LOG.warn("cannot send to the peer at {}, and keeps trying: {}", address, cause.toString());
    }
  }
}
