package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * During {@link RandomChanges}, the cluster tells the truth about why services move, and about how
 * each change has ended. {@code -Dpacekeeper.from=SEED} and {@code -Dpacekeeper.histories=N} choose
 * other seeds, and {@code -Dpacekeeper.seed=SEED} replays one.
 */
@Tag("slow")
class TruthfulChangesTest {
  static LongStream seeds() {
    Long only = Long.getLong("pacekeeper.seed");
    long from = Long.getLong("pacekeeper.from", 1);
    long usual = Boolean.getBoolean("pacekeeper.thorough") ? 200 : 10;
    return only != null
        ? LongStream.of(only)
        : LongStream.range(from, from + Long.getLong("pacekeeper.histories", usual));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @ValueSource(longs = 111) // A standby ends while the service that then returns is still starting.
  void whatTheClusterSaysIsWhatTheServicesDid(long seed) {
    try (RandomChanges changes = new RandomChanges(seed)) {
      changes.play();

      List<String> faults = new ArrayList<>(ReasonJudge.faults(changes));
      faults.addAll(OutcomeJudge.faults(changes));

      assertThat(changes.results).isNotEmpty();
      assertThat(faults)
          .withFailMessage(
              () -> "seed %s:%n%s%n%n%s".formatted(seed, String.join("\n", faults), changes.diary))
          .isEmpty();
    }
  }
}
