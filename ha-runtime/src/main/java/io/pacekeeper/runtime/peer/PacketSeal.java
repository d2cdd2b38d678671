package io.pacekeeper.runtime.peer;

import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.promise.PeerMessage.Kind;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Writes and checks the packets from one incarnation to another: version, kind, link, round, and a
 * MAC of these. For one thread at a time.
 */
final class PacketSeal {
  static final int SIZE = 50;

  private static final byte VERSION = 1;
  private static final int KIND_AT = 1;
  private static final int LINK_AT = 2;
  private static final int ROUND_AT = 10;
  private static final int MAC_AT = 18;

  /** The index is on the wire, so only append. */
  private static final List<Kind> KINDS =
      List.of(Kind.ASK, Kind.ASK_WITHOUT_STORE, Kind.PROMISE, Kind.PROBE, Kind.ECHO);

  /** The number by which the receiver finds this seal. */
  final long link;

  private final String from;
  private final String to;
  private final Mac mac;

  PacketSeal(String from, String to, long link, Mac mac) {
    this.from = from;
    this.to = to;
    this.link = link;
    this.mac = mac;
  }

  /** Returns the link that a packet claims, or null if it is no packet of this format. */
  static @Nullable Long linkOf(ByteBuffer packet) {
    return packet.limit() == SIZE && packet.get(0) == VERSION ? packet.getLong(LINK_AT) : null;
  }

  ByteBuffer write(Kind kind, long round) {
    ByteBuffer packet = ByteBuffer.allocate(SIZE);
    packet.put(VERSION).put((byte) KINDS.indexOf(kind)).putLong(link).putLong(round);
    return packet.put(macOf(packet)).flip();
  }

  /** Returns the message, or null unless the other end has written exactly this packet. */
  @Nullable PeerMessage read(ByteBuffer packet) {
    if (linkOf(packet) == null) {
      return null;
    }
    byte[] claimed = new byte[SIZE - MAC_AT];
    packet.get(MAC_AT, claimed);
    int kind = Byte.toUnsignedInt(packet.get(KIND_AT));
    if (!MessageDigest.isEqual(macOf(packet), claimed) || kind >= KINDS.size()) {
      return null;
    }
    return new PeerMessage(KINDS.get(kind), from, to, packet.getLong(ROUND_AT));
  }

  private byte[] macOf(ByteBuffer packet) {
    mac.reset(); // The last use may have run out of memory halfway.
    mac.update(packet.slice(0, MAC_AT));
    return mac.doFinal();
  }
}
