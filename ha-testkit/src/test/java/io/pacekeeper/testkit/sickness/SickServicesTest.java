package io.pacekeeper.testkit.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.testkit.sickness.Patient.Visit;
import io.pacekeeper.testkit.sickness.Row.Ailment;
import io.pacekeeper.testkit.sickness.Row.Kind;
import io.pacekeeper.testkit.sickness.Trial.Look;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** With the defaults, each kind of service gets over each ailment, on one node or on all. */
class SickServicesTest {
  private static final int OUTAGE_SECONDS = 300;

  @ParameterizedTest
  @CsvSource({
    "ANNOTATED, CHECK_FAILS, false",
    "ANNOTATED, CHECK_DEAF, true",
    "PRIMARY, BLIP, false"
  })
  void theUsualRowsAreRight(Kind kind, Ailment ailment, boolean everywhere) {
    everyRowIsRight(new Row(kind, ailment, everywhere));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("io.pacekeeper.testkit.sickness.Row#all")
  void everyRowIsRight(Row row) {
    try (Trial trial = new Trial(row)) {
      if (row.ailment() == Ailment.BLIP) {
        restartsOnceInPlace(row, trial);
      } else if (row.everywhere()) {
        worksSoonAfterTheOutage(row, trial);
      } else {
        leavesItsNode(row, trial);
      }
      assertThat(trial.halts).as("halts of %s", row).isLessThanOrEqualTo(allowedHalts(row));
      assertThat(mostStartsInFiveMinutes(trial)).as("starts of %s", row).isLessThanOrEqualTo(30);
      theHealthIsTrue(row, trial.looks);
      theFirstLineNamesTheCause(row, trial);
    }
  }

  private static void restartsOnceInPlace(Row row, Trial trial) {
    trial.runUntil(row.minutes() * 60);

    assertThat(trial.patient.moves).as("moves of %s", row).isEmpty();
    assertThat(mostStartsInFiveMinutes(trial)).as("starts of %s", row).isLessThanOrEqualTo(1);
    assertThat(trial.idleSeconds).as("idle seconds of %s", row).isLessThanOrEqualTo(15);
  }

  private static void leavesItsNode(Row row, Trial trial) {
    List<Integer> well = trial.runUntil(row.ailment() == Ailment.DIES_AFTER_MINUTES ? 480 : 120);
    trial.runUntil(row.minutes() * 60);

    if (row.kind() != Kind.CLONE) {
      assertThat(well).as("seconds in which %s works elsewhere", row).isNotEmpty();
    }
    if (row.ailment() != Ailment.START_HANGS) {
      List<Visit> returns =
          trial.patient.moves.stream()
              .filter(move -> trial.patient.sick.contains(move.node()))
              .toList();
      assertThat(returns)
          .as("one wave of returns of %s", row)
          .allMatch(move -> move.at() - returns.get(0).at() <= 60);
      assertThat(trial.looks)
          .as("health of %s", row)
          .noneMatch(look -> look.health() == Health.FAILED);
    }
  }

  private static void worksSoonAfterTheOutage(Row row, Trial trial) {
    trial.runUntil(OUTAGE_SECONDS);
    trial.patient.cure();
    // A start that has halted several JVMs is held back for minutes.
    boolean heldBack = row.ailment() == Ailment.START_HANGS && isOnEveryNode(row);
    int deadline = OUTAGE_SECONDS + (heldBack ? 130 : 60);
    trial.runUntil(deadline);

    int end = row.minutes() * 60;
    assertThat(trial.runUntil(end)).as("good seconds of %s", row).hasSize(end - deadline);
    Collection<String> places = trial.patient.places.values();
    if (row.kind() == Kind.SHARDS) {
      assertThat(places).as("%s", row).allMatch(node -> Collections.frequency(places, node) == 2);
    } else if (row.kind() == Kind.PREFERRED || row.kind() == Kind.PREFERRED_PRIMARY) {
      assertThat(places).as("%s", row).containsExactly("node2");
    }
  }

  /** A start that hangs may still act, so each attempt on a sick node needs a halt. */
  private static int allowedHalts(Row row) {
    if (row.ailment() != Ailment.START_HANGS) {
      return 0;
    } else if (row.kind() == Kind.SHARDS) {
      return row.everywhere() ? 8 : 12;
    } else if (isOnEveryNode(row) || (row.kind() == Kind.PREFERRED && !row.everywhere())) {
      return 7;
    }
    return row.everywhere() ? 4 : 1;
  }

  private static boolean isOnEveryNode(Row row) {
    return row.kind() == Kind.CLONE || row.isPromotable();
  }

  private static long mostStartsInFiveMinutes(Trial trial) {
    List<Visit> starts = trial.patient.starts;
    return starts.stream()
        .mapToLong(first ->
            starts.stream()
                .filter(next -> next.unit() == first.unit())
                .filter(next -> next.at() >= first.at() && next.at() < first.at() + 300)
                .count())
        .max()
        .orElse(0);
  }

  private static void theHealthIsTrue(Row row, List<Look> looks) {
    int unnoticed =
        row.kind() == Kind.JOB && row.ailment() == Ailment.DIES_AFTER_MINUTES ? 400 : 45;
    assertThat(looks)
        .as("health of %s", row)
        .noneMatch(look -> look.health() == Health.HEALTHY && look.longestIdle() > unnoticed);
    if (row.kind() != Kind.JOB) {
      List<Health> whileDown =
          looks.stream()
              .filter(look ->
                  (row.kind() == Kind.CLONE ? look.shortestIdle() : look.longestIdle()) > 180)
              .map(Look::health)
              .toList();
      assertThat(2 * Collections.frequency(whileDown, Health.FAILED))
          .as("health of %s: %s", row, whileDown)
          .isGreaterThanOrEqualTo(whileDown.size());
    }
  }

  /** {@code StatusTableTest} has the incidents that are no plain ailments. */
  private static void theFirstLineNamesTheCause(Row row, Trial trial) {
    if (trial.halts == 0) {
      String cause =
          row.kind() == Kind.JOB
              ? "job work .*no database.*"
              : ".*\\bwork\\b.* failed on node\\d: .+";
      assertThat(trial.looks)
          .filteredOn(look -> look.longestIdle() > 45 && look.health() != Health.HEALTHY)
          .extracting(Look::cause)
          .as("first lines of %s", row)
          .allMatch(line -> line.matches(cause));
    }
  }
}
