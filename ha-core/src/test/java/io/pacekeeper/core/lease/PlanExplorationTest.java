package io.pacekeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries every order of events in a {@link PlanWorld}. */
class PlanExplorationTest {
  private static Set<PlanWorld> explore(PlanWorld.Flaw flaw) {
    Set<PlanWorld> seen = new HashSet<>(Set.of(PlanWorld.START));
    Deque<PlanWorld> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      for (PlanWorld next : open.remove().next(flaw)) {
        if (seen.add(next)) {
          open.add(next);
        }
      }
    }
    return seen;
  }

  @Test
  @Tag("thorough")
  void nothingIsActiveTwiceAndTokensGrow() {
    assertThat(explore(PlanWorld.Flaw.NONE)).as("states").hasSize(601_923);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void everyRuleIsNeeded(PlanWorld.Flaw flaw) {
    assertThatThrownBy(() -> explore(flaw))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageMatching("active twice|a token does not grow|a plan ignores the configuration");
  }
}
