package io.pacekeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.lease.GraceWorld.Flaw;
import io.pacekeeper.core.lease.LeaseExplorer.Found;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries every order of events in a {@link GraceWorld}. */
@Tag("slow")
class GraceExplorationTest {
  @Test
  void noSuccessorTakesOverWhileTheRunMayGoOn() {
    Found found = explore(Flaw.NONE);

    assertThat(found.overlap()).as("the steps to an overlap").isNull();
    assertThat(found.complete()).isTrue();
    System.out.println(found);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyFlawLeadsToAnOverlap(Flaw flaw) {
    assertThat(explore(flaw).overlap()).isNotNull();
  }

  @Test
  void aRunOutlivesItsLeaseAndASuccessorFollowsAfterTheGrace() {
    GraceWorld world =
        after(
            new GraceWorld(Flaw.NONE),
            "a grace of 2 is sent, the write arrives, the answer arrives, tick, the lease is revoked, the successor reads, tick");
    assertThat(world.mayRun()).isTrue();

    assertThat(after(world, "tick, the successor takes over").isTakenOver()).isTrue();
  }

  private static GraceWorld after(GraceWorld start, String steps) {
    GraceWorld world = start;
    for (String step : steps.split(", ", -1)) {
      Map<String, GraceWorld> possible = new HashMap<>();
      world.next(possible::put);
      world = Objects.requireNonNull(possible.get(step), step);
    }
    return world;
  }

  private static Found explore(Flaw flaw) {
    GraceWorld start = new GraceWorld(flaw);
    return LeaseExplorer.explore(List.of(start), start::decode, 10_000_000);
  }
}
