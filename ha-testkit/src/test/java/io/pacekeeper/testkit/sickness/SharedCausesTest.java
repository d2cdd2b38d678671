package io.pacekeeper.testkit.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.sickness.Shop.Services;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cause that all nodes share stops moving healthy services. */
@Tag("slow")
class SharedCausesTest {
  private static final int HOUR = 3600;

  private final Shop shop = new Shop(3);

  /** How the mailer, which fails, is tied to the healthy ledger. */
  enum Tie {
    BESIDE,
    GROUP;

    List<Resource.Builder> services(Services on) {
      return this == BESIDE
          ? List.of(on.single("ledger"), on.follower("mailer", "ledger"))
          : List.of(on.single("ledger").group("g", 1), on.single("mailer").group("g", 2));
    }
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @ParameterizedTest
  @CsvSource({"BESIDE, check", "GROUP, start"})
  void afterTwoTurnsOnEachNodeANeighbourMovesOnlyInOneRoundAnHour(Tie tie, String ailment) {
    shop.start(tie::services);
    shop.everywhere("check mailer");
    shop.everywhere(ailment + " mailer");

    shop.pass(HOUR);
    assertThat(shop.stops.count("ledger")).isBetween(2, 6);
    shop.resetCounts();
    shop.pass(HOUR);
    assertThat(shop.stops.count("ledger")).isBetween(1, 3);

    shop.ailments.clear();
    shop.pass(60);
    assertThat(shop.cluster.activeOn("mailer"))
        .isEqualTo(shop.cluster.activeOn("ledger"))
        .hasSize(1);
  }

  @Tag("thorough")
  @Test
  void turnsAreCountedHoweverSlowlyTheServiceCircles() {
    shop.start(Tie.BESIDE::services);

    for (int second = 0; second < 4 * HOUR; second += 240) {
      if (second == 2 * HOUR) {
        shop.resetCounts();
      }
      shop.failOneCheck("mailer");
      shop.pass(240);
    }

    assertThat(shop.stops.count("ledger")).as("in two hours").isLessThanOrEqualTo(6);
  }

  @Test
  void aServiceThatIsRetriedAtOnceWaitsForItsOwnStopRatherThanMoveANeighbour() {
    shop.start(on ->
        List.of(
            on.single("ledger"),
            on.follower("mailer", "ledger"),
            on.follower("archive", "mailer")));

    for (int second = 0; second < HOUR; second += 80) {
      shop.failOneCheck("mailer");
      shop.pass(80);
    }

    assertThat(shop.stops.count("ledger")).isLessThanOrEqualTo(7);
  }

  @ParameterizedTest
  @EnumSource
  void aNewFaultOnOneNodeMovesTheServiceAlthoughTheTurnsAreUsedUp(Tie tie) {
    shop.start(tie::services);
    shop.everywhere("check mailer");
    shop.pass(1200);
    shop.ailments.clear();
    shop.pass(400);
    String sick = shop.placeOf("mailer");

    shop.ailments.add("check mailer " + sick);
    shop.pass(30);

    assertThat(shop.cluster.activeOn("mailer")).hasSize(1).doesNotContain(sick);
  }

  @Test
  void ifThePresentNodeStaysSickTheServiceLeavesWithinAnHour() {
    shop.start(Tie.BESIDE::services);
    shop.everywhere("check mailer");
    shop.pass(1200);
    String sick = shop.placeOf("mailer");

    shop.ailments.retainAll(List.of("check mailer " + sick));
    shop.pass(HOUR);

    assertThat(shop.cluster.activeOn("mailer")).hasSize(1).doesNotContain(sick);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFollowerOfThePrimarysAddressNeverMovesThePrimary(boolean grouped) {
    shop.start(on ->
        List.of(
            on.dbBeside("address"),
            grouped ? on.single("address").group("g", 1) : on.single("address"),
            grouped
                ? on.single("mailer").group("g", 2)
                : on.single("mailer").colocate("address", Score.INFINITY)));

    shop.everywhere("check mailer");
    shop.pass(HOUR + 600);

    assertThat(shop.stops).containsOnly("mailer");
    assertThat(shop.failovers).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1000, 6", "10, 4"})
  void whatThePrimaryNeedsIsRetriedInPlaceAfterItsTurns(int third, int mostFailovers) {
    shop.withEntries(1000, 1000, third)
        .start(on -> List.of(on.single("address"), on.dbBeside("address")));

    shop.everywhere("check address");
    shop.pass(1800);

    assertThat(shop.failovers).hasSizeBetween(1, mostFailovers);
    assertThat(shop.failovers).allMatch(node -> shop.entries.get(node) == 1000);
    shop.ailments.clear();
    shop.pass(60);
    assertThat(shop.hasPrimary()).isTrue();
  }
}
