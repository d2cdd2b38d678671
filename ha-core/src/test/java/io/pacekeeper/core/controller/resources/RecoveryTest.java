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

  private final Recovery copy = new Recovery();

  private static Moment at(int minute) {
    return new Moment(ofMinutes(minute).toNanos(), Instant.EPOCH.plus(ofMinutes(minute)));
  }

  private void failAndRestart(boolean asPrimary, int minute) {
    copy.failed(asPrimary, ROUND, at(minute));
    copy.started(at(minute));
  }

  private void loseTheRoleAndRecover() {
    failAndRestart(/* asPrimary= */ true, 0);
    copy.end(at(1));
  }

  private long stableAtMinute() {
    return Duration.ofNanos(copy.endsAtNanos()).toMinutes();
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
    copy.promoted();
    copy.end(at(1));

    failAndRestart(/* asPrimary= */ true, 30);

    assertThat(stableAtMinute()).isEqualTo(31);
  }

  @Test
  void theTurnOfAPrimaryEndsOnlyWhenItsRestartHasShownItsScore() {
    copy.failed(/* asPrimary= */ true, ROUND, at(0));
    copy.endTurn(/* afterRestart= */ true, ROUND, at(0));
    assertThat(copy.isTried()).isFalse();

    copy.started(at(1));

    assertThat(copy.isTried()).isTrue();
    assertThat(copy.nextTurnAtNanos()).isEqualTo(ROUND.toNanos());
  }

  @Test
  void aCopyThatFailsBeforeItsPromotionHasHadItsTurnUntilItIsStable() {
    failAndRestart(/* asPrimary= */ false, 0);
    copy.missTurn(ROUND, at(0));
    assertThat(copy.isTried()).isTrue();

    copy.end(at(1));

    assertThat(copy.isTried()).isFalse();
  }
}
