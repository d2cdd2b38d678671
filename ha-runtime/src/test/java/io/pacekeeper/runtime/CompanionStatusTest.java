package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.runtime.companion.OuterWatchdog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node tells the cluster of its companion. */
class CompanionStatusTest {
  private final List<Input> told = new ArrayList<>();
  private final OuterWatchdog.Listener companion =
      NodeCompanion.listener(false, false, told::add, _ -> {});

  @Test
  void aCompanionThatEndsWithItsJvmDoesNotGuardButLetsServicesRun() {
    OuterWatchdog.Listener required = NodeCompanion.listener(true, true, told::add, _ -> {});

    required.obstacleChanged("");
    required.guards();

    assertThat(told)
        .containsExactly(
            new Input.CompanionChanged("its container has no pk-guard"),
            new Input.EligibilityChanged(null));
  }

  @Test
  void theNodeHearsThatItHasNoCompanionIfThatEndsOrNeverStarts() {
    List<Boolean> works = new ArrayList<>();
    OuterWatchdog.Listener listener = NodeCompanion.listener(false, false, told::add, works::add);

    listener.doesNotGuard();
    listener.guards();
    listener.lost();

    assertThat(works).containsExactly(false, true, false);
  }

  @Test
  void theFirstConnectionIsNoFault() {
    companion.obstacleChanged(DeathReporter.CONNECTING);
    companion.obstacleChanged("");

    assertThat(told).containsExactly(new Input.CompanionChanged(""));
  }

  @Test
  void aNodeIsNotGuardedWhileAnotherCompanionConnects() {
    companion.obstacleChanged("");
    companion.obstacleChanged(DeathReporter.CONNECTING);

    assertThat(told)
        .last()
        .isEqualTo(
            new Input.CompanionChanged("its companion cannot report a crash: it is connecting"));
  }
}
