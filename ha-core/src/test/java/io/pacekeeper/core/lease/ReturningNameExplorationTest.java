package io.pacekeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.lease.ReturningNameWorld.Flaw;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries every order of events in a {@link ReturningNameWorld}. */
class ReturningNameExplorationTest {
  private static Set<ReturningNameWorld> explore(Flaw flaw) {
    Set<ReturningNameWorld> seen = new HashSet<>(ReturningNameWorld.STARTS);
    Deque<ReturningNameWorld> open = new ArrayDeque<>(ReturningNameWorld.STARTS);
    while (!open.isEmpty()) {
      open.remove().next(flaw).stream().filter(seen::add).forEach(open::add);
    }
    return seen;
  }

  @Test
  void nobodyIsActiveUnderALeaseThatReadsAsOverOrAsAnothers() {
    assertThat(explore(Flaw.NONE).size()).as("states").isEqualTo(29_484);
  }

  @ParameterizedTest
  @CsvSource({
    "MARK_NOT_CHECKED, a late write matches",
    "MARK_USED_AGAIN, a late write matches",
    "CONTENT_NOT_CHECKED, active without its lease",
    "DELETED_WHILE_HELD, active without its lease"
  })
  void everyRuleIsNeeded(Flaw flaw, String broken) {
    assertThatThrownBy(() -> explore(flaw)).hasMessageStartingWith(broken);
  }
}
