package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Through {@link RandomDowntimes}, the role goes to the instance with the most entries, and is
 * never vacant for much longer than five minutes. {@code -Dpacekeeper.from=SEED} and {@code
 * -Dpacekeeper.histories=N} choose other seeds.
 */
@Tag("slow")
class BestInstanceTest {
  static LongStream seeds() {
    long from = Long.getLong("pacekeeper.from", 1);
    long usual = Boolean.getBoolean("pacekeeper.thorough") ? 200 : 25;
    return LongStream.range(from, from + Long.getLong("pacekeeper.histories", usual));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @ValueSource(
      longs = {
        102, // A node without the service counts as the last primary's replacement.
        162, // A former primary is the first to return from an outage of the store.
        380, // A former primary returns from standby while its successor keeps failing.
        10352, // A failing primary returns from an outage, and the best replica does not.
        10697, // After a wipe, the other nodes look like replacements of the one that leaves.
        10956, // A replica waits for its retry while the store is down.
        20516, // The last primary is lost with the store, and the address has to find the best.
        30522, // The primary's node enters standby during a restart for a dependency.
        40129, // A replica starts while the primary restarts, and then that primary's node leaves.
        40348, // The nodes are cut off while they wait after a wipe.
        40370, // The last primary starts while a lost node still holds the address.
        40879, // The last primary has had failures before a disable.
        50921 // A lost node hides an outage of the store during the wait.
      })
  void noInstanceIsPromotedWhileABetterOneMayStillCome(long seed) {
    try (RandomDowntimes downtimes = new RandomDowntimes(seed)) {
      ReplicatedData data = downtimes.play();

      assertThat(data.violations())
          .withFailMessage(() -> "seed %s:%n%s".formatted(seed, data.trace()))
          .isEmpty();
    }
  }
}
