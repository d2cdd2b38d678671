package io.pacekeeper.core.promise;

import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An incarnation with a peer port, and whether it answers this node. */
final class Peer {
  /** Requests are counted instead of time, so that a pause of this node costs no witness. */
  private static final int MISSES = 8;

  /** Without its member document it has probably left. */
  private static final int MISSES_OF_FORMER_MEMBER = 2;

  final String node;
  final String incarnation;
  final MemberDocument document;
  PeerEndpoint endpoint;
  @Nullable String zone;
  long joined;
  boolean member;
  long heardNanos;

  private long lastRound;
  private boolean answered;
  private int misses;

  Peer(String node, MemberDocument document, PeerEndpoint endpoint, long nowNanos) {
    this.node = node;
    this.incarnation = document.incarnation();
    this.document = document;
    this.endpoint = endpoint;
    this.heardNanos = nowNanos;
  }

  boolean sharesZoneWith(Peer other) {
    return Objects.equals(zone, other.zone);
  }

  boolean sharesMachineWith(Peer other) {
    return document.sharesMachineWith(other.document);
  }

  void asked() {
    misses = Math.min(misses + 1, MISSES + 1);
  }

  void answered(long round) {
    if (round > lastRound) {
      lastRound = round;
      answered = true;
      misses = 0;
    }
  }

  /** It is not asked any more, so nothing is known of it. */
  void ignored() {
    answered = false;
    misses = 0;
  }

  boolean isReached() {
    return answered && !isSilent();
  }

  boolean isSilent() {
    return misses > (member ? MISSES : MISSES_OF_FORMER_MEMBER);
  }
}
