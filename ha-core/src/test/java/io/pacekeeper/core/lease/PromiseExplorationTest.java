package io.pacekeeper.core.lease;

import static io.pacekeeper.core.lease.PromiseWorld.A;
import static io.pacekeeper.core.lease.PromiseWorld.B;
import static io.pacekeeper.core.lease.PromiseWorld.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.lease.LeaseExplorer.Found;
import io.pacekeeper.core.lease.PromiseWorld.Scope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries every order of events in a {@link PromiseWorld}. Run it in full with {@code mvn test -pl
 * ha-core -am -Pthorough -Dtest=PromiseExplorationTest}.
 */
@Tag("slow")
class PromiseExplorationTest {
  private static final Scope ONE_WITNESS = new Scope(2, 4, List.of(A), true);
  private static final Scope TWO_WITNESSES = new Scope(2, 4, List.of(A | B), false);
  private static final Scope ON_AND_OFF = new Scope(2, 4, List.of(A, EMPTY), false);
  private static final Scope REPLACED = new Scope(2, 4, List.of(A, B), false);
  private static final Scope TWO_WITH_MISHAPS = new Scope(2, 4, List.of(A | B), true);
  private static final Scope FINER_TIME = new Scope(3, 9, List.of(A), true);

  private static final String[] ROUND = {"the holder asks", "A promises", "the holder hears A"};

  @Test
  void theRulesDoNoHarm() {
    assertHarmless(ONE_WITNESS, 76_026);
    assertHarmless(TWO_WITNESSES, 195_974);
    assertHarmless(ON_AND_OFF, 77_876);
  }

  @Test
  @Tag("thorough")
  void replacingAWitnessDoesNoHarm() {
    assertHarmless(REPLACED, 1_112_176);
  }

  @Test
  @Tag("thorough")
  void mishapsDoNoHarmWithOtherLists() {
    assertHarmless(TWO_WITH_MISHAPS, 1_999_384);
    assertHarmless(new Scope(2, 4, List.of(A, EMPTY), true), 294_900);
  }

  @Test
  @Tag("thorough")
  void moreTicksShowNoHarm() {
    assertHarmless(FINER_TIME, 1_026_689);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyFlawDoesItsHarm(PromiseFlaw flaw) {
    Scope scope =
        switch (flaw) {
          case MAJORITY_IS_ENOUGH -> TWO_WITNESSES;
          case DEAD_WITNESS_IS_NOT_ASKED -> TWO_WITH_MISHAPS;
          case ONLY_THE_OLD_LIST, ONLY_THE_NEW_LIST, READ_SETTLES_THE_LIST -> REPLACED;
          case EMPTY_LIST_IS_IGNORED -> ON_AND_OFF;
          default -> ONE_WITNESS;
        };
    PromiseWorld start = PromiseWorld.renewed(scope, flaw);
    List<String> steps = explore(start).overlap();
    assertThat(steps).as("the steps to a harm").isNotNull();
    assertThat(after(start, steps.toArray(String[]::new)).harm())
        .as("%s", steps)
        .isEqualTo(flaw.harm);
  }

  @Test
  void promisesKeepTheLeaseValidUntilTheLimit() {
    PromiseWorld world = PromiseWorld.renewed(FINER_TIME, PromiseFlaw.NONE);
    for (int tick = 1; tick <= FINER_TIME.limit(); tick++) {
      world = after(after(world, ROUND), "tick");
      assertThat(world.hasValidLease()).as("tick %s", tick).isEqualTo(tick < FINER_TIME.limit());
    }
  }

  @Test
  void aLostHolderCostsOneLeaseUnlessItsWitnessesAreLostWithoutProof() {
    PromiseWorld world = after(PromiseWorld.renewed(FINER_TIME, PromiseFlaw.NONE), ROUND);
    assertThat(ticksUntil(world, "A revokes")).isEqualTo(4);
    assertThat(ticksUntil(after(world, "tick", "A ends"), "a stranger revokes in place of A"))
        .isEqualTo(4);
    assertThat(ticksUntil(world, "a stranger revokes")).isEqualTo(12);
  }

  private static void assertHarmless(Scope scope, int worlds) {
    Found found = explore(PromiseWorld.renewed(scope, PromiseFlaw.NONE));
    assertThat(found.overlap()).as("the steps to a harm in %s", scope).isNull();
    assertThat(found.complete()).isTrue();
    assertThat(found.worlds()).as("worlds in %s", scope).isEqualTo(worlds);
  }

  private static Found explore(PromiseWorld start) {
    return LeaseExplorer.explore(List.of(start), start::decode, 3_000_000);
  }

  private static int ticksUntil(PromiseWorld start, String step) {
    PromiseWorld world = start;
    int ticks = 0;
    while (ticks < 100 && !steps(world).containsKey(step)) {
      world = after(world, "tick");
      ticks++;
    }
    return ticks;
  }

  private static PromiseWorld after(PromiseWorld start, String... steps) {
    PromiseWorld world = start;
    for (String step : steps) {
      Map<String, PromiseWorld> possible = steps(world);
      assertThat(possible).containsKey(step);
      world = possible.get(step);
    }
    return world;
  }

  private static Map<String, PromiseWorld> steps(PromiseWorld world) {
    Map<String, PromiseWorld> possible = new HashMap<>();
    world.next(possible::put);
    return possible;
  }
}
