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
import org.junit.jupiter.params.provider.ValueSource;

/** Tries every order of events in a {@link GraceWorld} and a {@link PermitWorld}. */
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

  @ParameterizedTest(name = "with a companion: {0}")
  @ValueSource(booleans = {false, true})
  void noPauseLetsARunBeginUnguarded(boolean companion) {
    Found found = explore(new PermitWorld(PermitWorld.Flaw.NONE, companion));

    assertThat(found.overlap()).as("the steps to an overlap").isNull();
    assertThat(found.complete()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyFlawOfThePermitLeadsToAnOverlap(PermitWorld.Flaw flaw) {
    assertThat(explore(new PermitWorld(flaw, true)).overlap()).isNotNull();
  }

  @Test
  void theEndOfTheLeaseKillsARunButNoIdleJob() {
    PermitWorld idle =
        after(
            new PermitWorld(PermitWorld.Flaw.NONE, true),
            "the loop takes the permit back, the guard is set, the companion reads");
    PermitWorld running =
        after(
            idle,
            "the job asks, the loop permits, the guard is set, the permit arrives, the companion reads, the job has waited, the job checks the lease, the run begins");

    assertThat(after(idle, "the lease ends").isDead()).isFalse();
    assertThat(after(running, "the lease ends").isDead()).isTrue();
  }

  private static <W extends LeaseExplorer.World<W>> W after(W start, String steps) {
    W world = start;
    for (String step : steps.split(", ", -1)) {
      Map<String, W> possible = new HashMap<>();
      world.next(possible::put);
      world = Objects.requireNonNull(possible.get(step), step);
    }
    return world;
  }

  private static Found explore(Flaw flaw) {
    GraceWorld start = new GraceWorld(flaw);
    return LeaseExplorer.explore(List.of(start), start::decode, 10_000_000);
  }

  private static Found explore(PermitWorld start) {
    return LeaseExplorer.explore(List.of(start), start::decode, 100_000);
  }
}
