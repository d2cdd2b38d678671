package io.pacekeeper.core.controller.resources;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** When a copy that has failed is stable again, and when it has had its turn. */
class RecoveryTest {
  private static final Duration ROUND = ofHours(1);

  private final Recovery replica = new Recovery();

  private static Moment at(int minute) {
    return new Moment(ofMinutes(minute).toNanos(), Instant.EPOCH.plus(ofMinutes(minute)));
  }

  private void failAndRestart(boolean asPrimary, int minute) {
    replica.failed(asPrimary, ROUND, at(minute));
    replica.started(at(minute));
  }

  private void loseTheRoleAndRecover() {
    failAndRestart(/* asPrimary= */ true, 0);
    replica.end(at(1));
  }

  private long stableAtMinute() {
    return Duration.ofNanos(replica.endsAtNanos()).toMinutes();
  }

  @Test
  void aCopyThatLosesTheRoleTwiceWithinAnHourNeedsAnHour() {
    loseTheRoleAndRecover();

    failAndRestart(/* asPrimary= */ true, 30);

    assertThat(stableAtMinute()).isEqualTo(90);
  }

  @Test
  void aMinuteIsEnoughIfTheFirstLossIsAnHourOld() {
    loseTheRoleAndRecover();

    failAndRestart(/* asPrimary= */ true, 61);

    assertThat(stableAtMinute()).isEqualTo(62);
  }

  @Test
  void aMinuteIsEnoughAfterAFailureAsAReplica() {
    loseTheRoleAndRecover();

    failAndRestart(/* asPrimary= */ false, 30);

    assertThat(stableAtMinute()).isEqualTo(31);
  }

  @Test
  void aRestartInPlaceIsNoLossOfTheRole() {
    failAndRestart(/* asPrimary= */ true, 0);
    replica.promoted();
    replica.end(at(1));

    failAndRestart(/* asPrimary= */ true, 30);

    assertThat(stableAtMinute()).isEqualTo(31);
  }

  @Test
  void theTurnOfAPrimaryEndsOnlyWhenItsRestartHasShownItsScore() {
    replica.failed(/* asPrimary= */ true, ROUND, at(0));
    replica.endTurn(/* afterRestart= */ true, ROUND, at(0));
    assertThat(replica.isTried()).isFalse();

    replica.started(at(1));

    assertThat(replica.isTried()).isTrue();
    assertThat(replica.nextTurnAtNanos()).isEqualTo(ROUND.toNanos());
  }

  @Test
  void aReplicaThatFailsBeforeItsPromotionHasHadItsTurnUntilItIsStable() {
    failAndRestart(/* asPrimary= */ false, 0);
    replica.missTurn(ROUND, at(0));
    assertThat(replica.isTried()).isTrue();

    replica.end(at(1));

    assertThat(replica.isTried()).isFalse();
  }
}
