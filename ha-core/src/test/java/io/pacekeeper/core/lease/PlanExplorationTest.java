package io.pacekeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries every order of events in a {@link PlanWorld}. */
class PlanExplorationTest {
  private static Set<PlanWorld> explore(PlanWorld.Change change, PlanWorld.Flaw flaw) {
    Set<PlanWorld> seen = new HashSet<>(Set.of(PlanWorld.START));
    Deque<PlanWorld> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      for (PlanWorld next : open.remove().next(change, flaw)) {
        if (seen.add(next)) {
          open.add(next);
        }
      }
    }
    return seen;
  }

  @ParameterizedTest
  @Tag("thorough")
  @CsvSource({
    "CONFIGURATION, 601923",
    "MEMBER_CREATED_AGAIN, 601923",
    "MEMBER_CREATED_AGAIN_BY_AN_OLD_NODE, 609823"
  })
  void nothingIsActiveTwiceAndTokensGrow(PlanWorld.Change change, int states) {
    assertThat(explore(change, PlanWorld.Flaw.NONE).size()).as("states").isEqualTo(states);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void everyRuleIsNeeded(PlanWorld.Flaw flaw) {
    assertThatThrownBy(() -> explore(PlanWorld.Change.MEMBER_CREATED_AGAIN, flaw))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageMatching("active twice|a token does not grow|an outdated plan is used");
  }
}
