package io.pacekeeper.core.promise;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The incarnations that a node can exchange messages with. One that is heard stays without its
 * member document, because sessions expire during an outage.
 */
public final class Peers {
  /** The node attribute that names a zone. */
  public static final String ZONE = "zone";

  private final Map<String, Peer> peers = new TreeMap<>();
  private final long keepNanos;

  /** Creates a list that forgets a former member when it was not heard for this long. */
  public Peers(Duration keep) {
    keepNanos = keep.toNanos();
  }

  /**
   * Takes in all member documents.
   *
   * @param needed the incarnations that stay in any case
   */
  public void follow(List<Stored> members, Set<String> needed, long nowNanos) {
    peers.values().forEach(peer -> peer.member = false);
    for (Stored stored : members) {
      MemberDocument member = stored.as(MemberDocument.class);
      PeerEndpoint endpoint = member == null ? null : member.peer();
      if (member != null && endpoint != null) {
        Peer peer =
            peers.computeIfAbsent(
                member.incarnation(),
                id -> new Peer(stored.key().node(), member, endpoint, nowNanos));
        peer.member = true;
        peer.endpoint = endpoint;
        peer.joined = stored.created();
        peer.zone = member.attributes().get(ZONE);
      }
    }
    peers
        .values()
        .removeIf(peer ->
            !peer.member
                && !needed.contains(peer.incarnation)
                && nowNanos - peer.heardNanos > keepNanos);
  }

  /** Returns how the peers of a node are reached, by incarnation. */
  public Map<String, PeerEndpoint> endpoints(String ownNode) {
    return ImmutableMap.copyOf(
        Maps.transformValues(
            Maps.filterValues(peers, peer -> !peer.node.equals(ownNode)), peer -> peer.endpoint));
  }

  /** Returns the nodes of these incarnations. */
  public Set<String> nodes(Set<String> incarnations) {
    return incarnations.stream()
        .map(peers::get)
        .filter(Objects::nonNull)
        .map(peer -> peer.node)
        .collect(Collectors.toSet());
  }

  /** Chooses the witnesses of an incarnation, given that of the DC. */
  public WitnessChoice choose(String self, String dc) {
    Map<String, Peer> byNode = new TreeMap<>();
    for (Peer peer : peers.values()) {
      if (peer.member) {
        byNode.put(peer.node, peer);
      } else if (peer.isReached()) {
        byNode.putIfAbsent(peer.node, peer);
      }
    }
    return WitnessChoice.of(byNode.values(), self, dc);
  }

  /** Just these incarnations are asked now. */
  public void asked(Set<String> incarnations) {
    for (Peer peer : peers.values()) {
      if (incarnations.contains(peer.incarnation)) {
        peer.asked();
      } else {
        peer.ignored();
      }
    }
  }

  /** Takes in a message, and returns whether its sender is known. */
  public boolean heard(PeerMessage message, long nowNanos) {
    Peer peer = peers.get(message.from());
    if (peer == null) {
      return false;
    }
    peer.heardNanos = nowNanos;
    if (message.kind() == PeerMessage.Kind.PROMISE || message.kind() == PeerMessage.Kind.ECHO) {
      peer.answered(message.round());
    }
    return true;
  }
}
