package io.pacekeeper.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import io.pacekeeper.api.ShardOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The shard of a key never changes. The test is in this module because it needs Guava. */
class ShardOfTest {
  /** Python's mmh3 5.3.0 has computed them. */
  @Test
  void theVectorsOfTheManualHold() throws IOException {
    List<String> rows = Files.readAllLines(Path.of("../docs/shard-owners.md"));

    assertThat(rows)
        .filteredOn(row -> row.startsWith("| `\""))
        .hasSize(10)
        .allSatisfy(
            row -> {
              String key = row.split("\"")[1];
              assertThat(row)
                  .endsWith(
                      "| `%s` | %s | %s |"
                          .formatted(
                              HexFormat.of().toHexDigits(murmur(key)),
                              ShardOwner.shardOf(key, 64),
                              ShardOwner.shardOf(key, 1000)));
            });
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
