package io.pacekeeper.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.lab.faults.FaultKind.Domain;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final List<FaultKind> ALL =
      Stream.of(FaultKind.values())
          .filter(StoreKind.ZOOKEEPER::has)
          .filter(kind -> !kind.needsPeers())
          .toList();

  private static final Duration LEASE = Duration.ofSeconds(6);

  @Test
  void oneSeedGivesOneSchedule() {
    assertThat(of(7)).isEqualTo(of(7)).isNotEqualTo(of(8));
    assertThat(of(7).toString()).startsWith("  1  rollback #1 for 0.1 s, rest 3.4 s\n");
  }

  @Test
  void whatIsAddedToARunChangesNothingOfWhatComesBefore() {
    Schedule longer = Schedule.of(7, Duration.ofMinutes(60), 3, LEASE, ALL, 1000);

    assertThat(longer.steps()).startsWith(of(7).steps().toArray(Schedule.Step[]::new));
  }

  @Test
  void everyKindComesOnceBeforeAnyComesAgain() {
    List<FaultKind> firsts =
        of(7).steps().stream().map(step -> step.faults().get(0).kind()).toList();

    assertThat(firsts.subList(0, ALL.size())).containsExactlyInAnyOrderElementsOf(ALL);
  }

  @Test
  void ofTwoAtOnceOneBreaksANodeAndOneZooKeeper() {
    List<Schedule.Step> pairs =
        of(7).steps().stream().filter(step -> step.faults().size() == 2).toList();

    assertThat(pairs).isNotEmpty();
    assertThat(pairs)
        .allSatisfy(pair ->
            assertThat(pair.faults())
                .extracting(fault -> fault.kind().domain())
                .containsExactlyInAnyOrder(Domain.NODE, Domain.ENSEMBLE));
  }

  @Test
  void aShortPauseIsShorterThanWhatIsRiddenOutAndALongOneIsLongerThanTheLease() {
    Stream<Schedule.Fault> faults = of(7).steps().stream().flatMap(step -> step.faults().stream());

    assertThat(faults.toList())
        .allSatisfy(fault -> {
          double leases = (double) fault.hold().toMillis() / LEASE.toMillis();
          switch (fault.kind()) {
            case PAUSED_SHORT -> assertThat(leases).isLessThan(0.34);
            case PAUSED_LONG, FROZEN_TOGETHER, NODE_AND_COMPANION_KILLED ->
                assertThat(leases).isGreaterThan(1.1);
            default -> assertThat(leases).isPositive();
          }
        });
  }

  @Test
  void eachFaultBetweenPeersMeetsBothOutages() {
    Schedule schedule =
        Schedule.of(7, Duration.ofHours(2), 3, LEASE, kindsOf(StoreKind.ZOOKEEPER), 1000);

    assertThat(schedule.steps().stream().map(Schedule.Step::label).distinct())
        .filteredOn(label -> label.matches("outage-.* peer-.*"))
        .hasSize(8);
  }

  @Test
  void eachFaultOfTheDatabaseComesAloneInTheFirstFifteenMinutes() {
    List<FaultKind> kinds = kindsOf(StoreKind.POSTGRESQL);
    for (int seed = 0; seed < 200; seed++) {
      assertThat(Schedule.of(seed, Duration.ofMinutes(15), 3, LEASE, kinds, 1000).steps())
          .extracting(Schedule.Step::label)
          .contains(
              "database-restarted",
              "database-crashed",
              "database-frozen",
              "database-cut",
              "promotion-lossy",
              "promotion-lossless",
              "switchover");
    }
  }

  private static List<FaultKind> kindsOf(StoreKind store) {
    return Stream.of(FaultKind.values()).filter(store::has).toList();
  }

  private static Schedule of(long seed) {
    return Schedule.of(seed, Duration.ofMinutes(20), 3, LEASE, ALL, 1000);
  }
}
