package io.pacekeeper.store.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every release writes the same bytes and has the same limits, whatever Jackson's defaults are. */
class JsonTreesTest {
  private static String rewritten(String json) {
    return new String(DocumentFormat.bytes(DocumentFormat.parse(json.getBytes(UTF_8))), UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"z\":null,\"a\":[null,true,{}]}",
        "{\"numbers\":[-1,4294967298,123456789012345678901234567890,0.10,1E+400]}",
        "{\"text\":\"a/b ü 棚 \\n \\u0000\"}",
        "{\"\\uD83D\\uDE00\":\"\\uD83D\\uDE00 and half of one: \\uD83D\"}"
      })
  void aValueIsWrittenAgainInTheSameBytes(String json) {
    assertThat(rewritten(json)).isEqualTo(json);
  }

  @Test
  void anUnknownFieldSurvivesAlthoughItIsNull() {
    JsonObject written = new JsonObject();

    JsonReader.of(new JsonObject().put("later", null)).extras().addTo(written);

    assertThat(written.has("later")).isTrue();
  }

  @Test
  void aDocumentMayHaveAThousandLevels() {
    String deepest = "{\"a\":".repeat(1000) + "1" + "}".repeat(1000);

    assertThat(rewritten(deepest)).isEqualTo(deepest);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> rewritten("{\"a\":" + deepest + "}"))
        .withMessageStartingWith("it is past a limit");
  }

  @Test
  void aStringMayHaveTwentyMillionCharacters() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> rewritten("{\"a\":\"" + "x".repeat(20_000_001) + "\"}"))
        .withMessageStartingWith("it is past a limit")
        .withMessageContaining("(20000000");
  }
}
