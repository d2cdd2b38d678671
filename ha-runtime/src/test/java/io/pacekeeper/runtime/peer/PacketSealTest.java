package io.pacekeeper.runtime.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.promise.PeerMessage.Kind;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PacketSealTest {

  private PeerKeys ann;
  private byte[] secret;
  private PacketSeal writer;
  private PacketSeal reader;

  @BeforeEach
  void agree() throws Exception {
    ann = new PeerKeys("shop");
    PeerKeys bob = new PeerKeys("shop");
    secret = ann.agree(bob.publicKey());
    writer = ann.seal(secret, "ann", "bob");
    reader = bob.seal(bob.agree(ann.publicKey()), "ann", "bob");
  }

  @Test
  void everyKindArrivesAsItWasSent() {
    for (Kind kind : Kind.values()) {
      assertThat(reader.read(writer.write(kind, Long.MAX_VALUE)))
          .isEqualTo(new PeerMessage(kind, "ann", "bob", Long.MAX_VALUE));
    }
  }

  /** Releases must understand each other. These bytes were computed with Python's hmac. */
  @Test
  void theFormatStays() throws Exception {
    byte[] packet = new byte[PacketSeal.SIZE];
    ann.seal(new byte[32], "ann", "bob").write(Kind.PROMISE, 7).get(packet);
    assertThat(packet)
        .asBase64Encoded()
        .isEqualTo("AQId5L0JA2TKFwAAAAAAAAAHw5f4NaSHgNpsWPHaJ9Tv/iz/ioe0C1B1YhjU04LU6+c=");
  }

  @Test
  void aPacketHoldsOnlyForItsClusterIncarnationsDirectionAndKeys() throws Exception {
    for (PacketSeal other :
        List.of(
            new PeerKeys("bank").seal(secret, "ann", "bob"),
            ann.seal(secret, "ann2", "bob"),
            ann.seal(secret, "ann", "bob2"),
            ann.seal(secret, "an", "nbob"),
            ann.seal(secret, "bob", "ann"),
            ann.seal(new PeerKeys("shop").agree(ann.publicKey()), "ann", "bob"))) {
      assertThat(reader.read(other.write(Kind.PROMISE, 7))).isNull();
    }
  }

  @Test
  void noBitCanBeChanged() {
    for (int bit = 0; bit < 8 * PacketSeal.SIZE; bit++) {
      ByteBuffer packet = writer.write(Kind.PROMISE, 7);
      packet.put(bit / 8, (byte) (packet.get(bit / 8) ^ (1 << (bit % 8))));
      assertThat(reader.read(packet)).as("bit %s", bit).isNull();
    }
  }

  @Test
  void damagedPacketsAreDroppedWithoutAnException() {
    List<Kind> kinds = List.of(Kind.values());
    for (int seed = 0; seed < 20_000; seed++) {
      Random random = new Random(seed);
      byte[] whole = new byte[PacketSeal.SIZE];
      writer.write(kinds.get(seed % kinds.size()), random.nextLong()).get(whole);
      byte[] damaged =
          Arrays.copyOf(whole, random.nextBoolean() ? whole.length : random.nextInt(100));
      for (int left = Math.min(damaged.length, random.nextInt(1 << random.nextInt(7)));
          left > 0;
          left--) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      }
      assertThat(reader.read(ByteBuffer.wrap(damaged)) != null)
          .as("seed %s", seed)
          .isEqualTo(Arrays.equals(whole, damaged));
    }
  }
}
