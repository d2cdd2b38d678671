package io.pacekeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.lease.LeaseExplorer.Found;
import io.pacekeeper.core.lease.StrangerWorld.FalseProof;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries every order of events in a {@link StrangerWorld}. */
class StrangerExplorationTest {
  @Test
  void noProofEndsTheWaitWhileTheHolderHasARight() {
    Found found = explore(FalseProof.NONE);

    assertThat(found.overlap()).as("the steps to an overlap").isNull();
    assertThat(found.complete()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyFalseProofLeadsToAnOverlap(FalseProof flaw) {
    assertThat(explore(flaw).overlap()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the holder's machine reboots, a JVM starts on the holder's machine",
        "the stop of the witness is confirmed",
        "tick, tick, the stranger revokes the witness, the revocation arrives",
        "tick, tick, tick, tick, tick, the stranger notes the age, a JVM starts elsewhere"
      })
  void eachProofLeavesOneLeaseToWait(String steps) {
    StrangerWorld world = new StrangerWorld(FalseProof.NONE);
    for (String step : (steps + ", the stranger reads, tick, tick").split(", ", -1)) {
      assertThat(world.mayRevoke()).isFalse();
      Map<String, StrangerWorld> possible = new HashMap<>();
      world.next(possible::put);
      world = Objects.requireNonNull(possible.get(step), step);
    }

    assertThat(world.mayRevoke()).isTrue();
  }

  private static Found explore(FalseProof flaw) {
    StrangerWorld start = new StrangerWorld(flaw);
    return LeaseExplorer.explore(List.of(start), start::decode, 1_000_000);
  }
}
