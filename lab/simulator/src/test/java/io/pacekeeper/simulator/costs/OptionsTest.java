package io.pacekeeper.simulator.costs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {
  @Test
  void theOptionsChooseABuildAndSeeds() {
    assertThat(parse("--from 7 0.8.0 --count 2").seeds()).containsExactly(7L, 8L);
    assertThat(parse("--from 7 0.8.0").build()).isEqualTo("0.8.0");
    assertThat(Options.parse(List.of())).isEqualTo(new Options(null, 1, 200, null, null));
    assertThat(parse("--seed 13 --incident 2"))
        .extracting(Options::replayed, Options::incident)
        .containsExactly(13L, 2);
  }

  @Test
  void aMistakeIsRefusedWithItsRemedy() {
    assertRefused("--seed x", "--seed cannot be 'x': give a whole number");
    assertRefused("--seed 99999999999999999999", "at most 18 digits");
    assertRefused("--from", "--from cannot be ''");
    assertRefused("--count 0", "from 1 to 1000000");
    assertRefused("--incident 1", "add --seed");
    assertRefused("--seed 3 --incident 2", "has only one incident");
    assertRefused("--seed 3 --count 2", "leave out --from and --count");
    assertRefused("0.8.0 0.7.0", "'0.7.0' is not expected");
    assertRefused("--seeds 3", "'--seeds' is not expected");
  }

  private static void assertRefused(String line, String message) {
    assertThatThrownBy(() -> parse(line)).isInstanceOf(Refusal.class).hasMessageContaining(message);
  }

  private static Options parse(String line) {
    return Options.parse(List.of(line.split(" ")));
  }
}
