package io.pacekeeper.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.audit.Cause.Effect;
import io.pacekeeper.lab.audit.History.Exit;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a fault does not excuse. */
class CausesTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void aShortOutageExcusesNeitherAStopNorAFencing() {
    assertThat(effects(FaultKind.DATABASE_RESTARTED, 2, "default")).containsOnly(Effect.SILENCE);
    assertThat(effects(FaultKind.DATABASE_RESTARTED, 9, "default")).doesNotContain(Effect.FENCING);
    assertThat(effects(FaultKind.DATABASE_RESTARTED, 30, "default"))
        .contains(Effect.STOP, Effect.FENCING);
  }

  @Test
  void aKilledCompanionExcusesAStopOnlyWhereItIsRequired() {
    assertThat(effects(FaultKind.COMPANION_KILLED, 2, "default")).isEmpty();
    assertThat(effects(FaultKind.COMPANION_KILLED, 2, "6")).containsOnly(Effect.STOP);
  }

  @Test
  void aThawExcusesARunOnlyIfItsJvmEndsPromptly() {
    Journal.Thaw thaw = new Journal.Thaw("n1", 0, 30 * SECOND, false, Double.NaN);
    Fact run = new Fact(31 * SECOND, "n1", Fact.Kind.BEGAN, "poll", 1, 0, "1");

    assertThat(thaw.excuses(run, List.of(new Exit("n1", 32 * SECOND, "")))).isTrue();
    assertThat(thaw.excuses(run, List.of(new Exit("n1", 30 * SECOND, "")))).isFalse();
    assertThat(thaw.excuses(run, List.of(new Exit("n1", 90 * SECOND, "")))).isFalse();
    assertThat(thaw.excuses(run, List.of(new Exit("n2", 32 * SECOND, "")))).isFalse();
  }

  private static Set<Effect> effects(FaultKind kind, int seconds, String lease) {
    String options =
        "--seed 1 --minutes 1 --nodes 3 --steps 1 --scripts lab --dir d --report r --store postgresql --faults %s --lease %s"
            .formatted(kind.label(), lease);
    return Causes.of(kind, Duration.ofSeconds(seconds), true, LabOptions.parse(options.split(" ")));
  }
}
