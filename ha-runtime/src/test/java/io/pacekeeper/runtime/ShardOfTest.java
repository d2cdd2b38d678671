package io.pacekeeper.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import io.pacekeeper.api.ShardOwner;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shard of a key never changes. The test is in this module because it needs Guava. */
class ShardOfTest {
  /** Python's mmh3 5.3.0 has computed them. */
  @ParameterizedTest
  @CsvSource({
    "'', 00000000, 0, 0",
    "a, 3c2569b2, 50, 850",
    "42, bc58a436, 54, 814",
    "abc, b3dd93fa, 58, 2",
    "acme, a4392cd0, 16, 448",
    "tenant-1, 03cbda85, 5, 397",
    "Zürich, 29695951, 17, 1",
    "東京, 96bf1142, 2, 194",
    "🙂, 3e226063, 35, 291",
    "123e4567-e89b-12d3-a456-426614174000, 1a32ca9e, 30, 286"
  })
  void aKeyHasTheShardThatAnotherLanguageComputes(String key, String hash, int of64, int of1000) {
    assertThat(HexFormat.of().toHexDigits(murmur(key))).isEqualTo(hash);
    assertThat(ShardOwner.shardOf(key, 64)).isEqualTo(of64);
    assertThat(ShardOwner.shardOf(key, 1000)).isEqualTo(of1000);
  }

  @Test
  void anyTextHasTheShardThatGuavasHashGives() {
    Random random = new Random(1);
    int[] edges = {0, 0x7f, 0x80, 0x7ff, 0x800, 0xd800, 0xdfff, 0xffff, 0x10000, 0x10ffff};
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int left = random.nextInt(20); left > 0; left--) {
        int edge = edges[random.nextInt(edges.length)];
        text.appendCodePoint(
            switch (random.nextInt(8)) {
              case 0 -> edge;
              case 1 -> random.nextInt(edge + 1);
              default -> random.nextInt(0x80);
            });
      }
      String key = text.toString();
      int shards = 1 + random.nextInt(Integer.MAX_VALUE);

      assertThat(ShardOwner.shardOf(key, shards))
          .isEqualTo(Integer.toUnsignedLong(murmur(key)) % shards);
    }
  }

  @Test
  void thereMustBeAShard() {
    assertThatThrownBy(() -> ShardOwner.shardOf("acme", 0))
        .hasMessage("the number of shards must be 1 or more, but it is 0");
  }

  private static int murmur(String key) {
    return Hashing.murmur3_32_fixed().hashBytes(key.getBytes(UTF_8)).asInt();
  }
}
