package io.pacekeeper.zookeeper.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DocumentChunksTest {
  @Test
  void anyBytesComeBackAndNoDamageGoesUnnoticed() {
    Random random = new Random(18);
    for (int round = 0; round < 30; round++) {
      byte[] whole = new byte[1 + random.nextInt(600_000)];
      for (int i = 0; i < whole.length; i += 1 + round * round) {
        whole[i] = (byte) random.nextInt();
      }
      List<byte[]> chunks = DocumentChunks.cut(whole);
      List<String> names = chunks.stream().map(DocumentChunks::name).toList();
      Map<String, byte[]> stored = new HashMap<>();
      chunks.forEach(
          chunk -> stored.put(DocumentChunks.name(chunk), DocumentChunks.compress(chunk)));
      assertThat(DocumentChunks.join(names, stored)).isEqualTo(whole);

      stored.compute(
          names.get(random.nextInt(names.size())),
          (name, bytes) -> Arrays.copyOf(bytes, random.nextInt(bytes.length)));
      assertThatThrownBy(() -> DocumentChunks.join(names, stored))
          .hasMessageEndingWith("is missing or damaged");
    }
  }

  @Test
  void aSmallChunkCannotUnfoldBeyondTheLimit() {
    byte[] zeros = new byte[1 << 20];
    String name = DocumentChunks.name(zeros);

    assertThatThrownBy(() ->
            DocumentChunks.join(
                Collections.nCopies(4000, name), Map.of(name, DocumentChunks.compress(zeros))))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
