package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownDecisionsTest {
  private static final Cib CIB = new Cib(ClusterOptions.DEFAULTS, new TreeMap<>(), new TreeMap<>());
  private static final Cib OTHER = CIB.withOptions(CIB.options().withMaintenanceMode(true));
  private static final Instant NOW = Instant.EPOCH;
  private static final Transition FOR_A_MINUTE =
      new Transition(List.of(), new TreeMap<>(), NOW.plusSeconds(60));

  private final List<Cib> decided = new ArrayList<>();
  private final List<Runnable> background = new ArrayList<>();
  private final KnownDecisions decisions =
      new KnownDecisions(
          (cib, now) -> {
            decided.add(cib);
            return FOR_A_MINUTE;
          },
          background::add);

  @Test
  void aDecisionHoldsOnlyForItsInputAndItsTime() {
    decisions.decide(CIB, NOW);

    assertThat(decisions.find(CIB, NOW.plusSeconds(59))).isSameAs(FOR_A_MINUTE);
    assertThat(decisions.find(OTHER, NOW)).isNull();
    assertThat(decisions.find(CIB, NOW.plusSeconds(60))).isNull();
    assertThat(decisions.find(CIB, NOW.minusSeconds(1))).isNull();
  }

  @Test
  void plansAreDecidedInTheBackgroundOneAtATime() {
    assertThat(decisions.poll(OTHER, NOW)).isNull();
    assertThat(decisions.poll(CIB, NOW)).isNull();
    assertThat(decided).isEmpty();
    assertThat(background).hasSize(1);

    background.get(0).run();
    assertThat(decisions.poll(CIB, NOW)).as("that was for another input").isNull();
    background.get(1).run();

    assertThat(decisions.poll(CIB, NOW)).isSameAs(FOR_A_MINUTE);
  }
}
