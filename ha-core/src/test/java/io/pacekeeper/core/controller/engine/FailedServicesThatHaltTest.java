package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The importer starts, and ends by itself at a bad record. Its stop fails after that end. */
@Tag("slow")
class FailedServicesThatHaltTest extends HaltingNodes {
  /** The instances that have met the bad record, by JVM. */
  private final Table<TinyCluster.Node, String, Boolean> ended = HashBasedTable.create();

  private Predicate<String> hasBadRecord = node -> true;
  private String culprit = "importer";
  private boolean stopAlwaysFails;

  FailedServicesThatHaltTest() {
    declare(it -> it);
    supervised = true;
  }

  private void declare(UnaryOperator<Resource.Builder> more) {
    Duration second = Duration.ofSeconds(1);
    code =
        List.of(
            service(
                "importer",
                it -> more.apply(it.monitor(second, second).stopTimeout(Duration.ofSeconds(2)))),
            service("ledger"));
  }

  @Override
  boolean fails(TinyCluster.Node node, Effect.RunOperation call) {
    if (!call.resource().startsWith(culprit)) {
      return false;
    }
    if (call.operation() == Operation.MONITOR && hasBadRecord.test(node.name)) {
      ended.put(node, call.resource(), true);
    }
    boolean hasEnded = ended.contains(node, call.resource());
    return switch (call.operation()) {
      case MONITOR -> hasEnded;
      case STOP -> hasEnded || stopAlwaysFails;
      default -> false;
    };
  }

  /** Returns the waits between the halts, rounded down to tens of seconds. */
  private List<Integer> waits() {
    List<Integer> waits = new ArrayList<>();
    for (int i = 1; i < halts.size(); i++) {
      waits.add((halts.get(i) - halts.get(i - 1)) / 10 * 10);
    }
    return waits;
  }

  private void passUntilHalt(int number) {
    for (int second = 0; halts.size() < number && second < 600; second++) {
      pass(1);
    }
    assertThat(halts).hasSize(number);
  }

  @ParameterizedTest
  @CsvSource({
    "3, THROWS, true, false",
    "3, THROWS, false, false",
    "3, THROWS_AND_IS_REPORTED, true, false",
    "3, HANGS, true, false",
    "2, THROWS, true, true",
    "1, THROWS, true, true"
  })
  void twoJvmsAreHaltedAndTheStatusNamesTheService(
      int nodes, Stop how, boolean guarded, boolean restarted) {
    stop = how;
    companions = guarded;
    supervised = restarted;
    start(nodes);

    passUntilHalt(2);
    pass(20);

    assertThat(halts).hasSize(2);
    assertThat(shop.active()).containsExactly("ledger");
    assertThat(shop.status().health()).isNotEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(shop.status().toText())
        .contains(
            "importer must wait after the loss of a JVM",
            "importer is held back",
            "it has failed 2 times",
            "A stop must succeed after the service has failed");
    assertThat(shop.view().explain("importer").toString())
        .contains("It waits after the loss of a JVM", "pk resource cleanup importer");

    hasBadRecord = node -> false;
    pass(30);

    assertThat(shop.active()).containsExactly("importer", "ledger");
  }

  @Test
  void theWaitBeginsWithTheSecondHaltAndDoubles() {
    start(3);

    passUntilHalt(6);

    assertThat(waits()).containsExactly(0, 30, 60, 120, 240);
  }

  @Test
  void aServiceThatIsBrokenOnItsPreferredNodeFailsOverAtOnceAfterEachHalt() {
    declare(it -> it.prefers("n1", 100));
    hasBadRecord = "n1"::equals;
    supervised = false;
    start(2);

    for (int halt = 1; halt <= 2; halt++) {
      passUntilHalt(halt);
      pass(2);
      assertThat(cluster.node("n2").active).containsKey("importer");
      start("n1");
    }
    pass(4_000);

    assertThat(halts).as("the third halt keeps it from that node for a day").hasSize(3);
    assertThat(cluster.node("n2").active).containsKey("importer");
  }

  @Test
  void aServiceThatFailsAfterAMinuteEachTimeIsNeverHeldBack() {
    hasBadRecord = node -> false;
    start(2);

    for (int halt = 1; halt <= 4; halt++) {
      pass(61);
      hasBadRecord = node -> true;
      while (halts.size() < halt) {
        pass(1);
        hasBadRecord = node -> false;
      }
      pass(2);
      assertThat(shop.active()).contains("importer");
    }
  }

  @ParameterizedTest
  @CsvSource({"50, 30", "70, 0"})
  void onlyAMinuteOfRunningResetsTheCount(int seconds, int wait) {
    hasBadRecord = "n1"::equals;
    supervised = false;
    declare(it -> it.prefers("n1", 100).prefers("n2", 10));
    start(3);
    passUntilHalt(1);
    pass(seconds);
    assertThat(cluster.node("n2").active).containsKey("importer");

    // After a kill, the service begins anew on the next node, and fails there at once.
    hasBadRecord = "n3"::equals;
    bury("n2");
    passUntilHalt(2);
    start("n4");
    pass(10);

    assertThat(shop.active().contains("importer")).isEqualTo(wait == 0);
  }

  @Test
  void haltsThatAreAnHourApartDoNotAddUp() {
    hasBadRecord = "n1"::equals;
    supervised = false;
    start(1);
    passUntilHalt(1);
    code = List.of(service("ledger"));
    start("n2");
    pass(3_700);

    declare(it -> it);
    start("n1");
    passUntilHalt(2);
    hasBadRecord = node -> false;
    start("n1");
    pass(15);

    assertThat(shop.active()).contains("importer");
  }

  @ParameterizedTest
  @EnumSource(names = {"THROWS", "THROWS_AND_IS_REPORTED"})
  void theFailedStopOfAHealthyServiceNeverCounts(Stop how) {
    stop = how;
    hasBadRecord = node -> false;
    stopAlwaysFails = true;
    start(3);
    pass(5);

    for (int halt = 1; halt <= 4; halt++) {
      cluster.nodes.values().stream()
          .filter(node -> !node.dead && node.active.containsKey("importer"))
          .findAny()
          .orElseThrow()
          .tell(new Input.LeaveRequested("deployment"));
      passUntilHalt(halt);
      pass(2);
      assertThat(shop.active()).contains("importer");
    }
  }

  @Test
  void aCleanupEndsTheWait() {
    start(2);
    passUntilHalt(2);
    pass(3);
    hasBadRecord = node -> false;

    assertThat(cleanUp(null)).containsExactly("importer is not held back any more");
    pass(2);

    assertThat(shop.active()).contains("importer");
  }

  @Test
  void aCloneThatIsBrokenOnOneNodeIsHeldBackOnlyThere() {
    declare(it -> it.cloned(clone -> {}));
    hasBadRecord = node -> false;
    start(3);
    pass(5);
    hasBadRecord = "n1"::equals;
    bury("n1");
    passUntilHalt(2);

    bury("n2");
    pass(5);

    assertThat(cluster.node("n2").active).containsKey("importer");
  }

  @Test
  void onlyTheBadShardIsHeldBack() {
    declare(it -> it.cloned(all -> all.globallyUnique(true).max(6).nodeMax(6)));
    culprit = "importer:3";
    start(3);

    passUntilHalt(2);
    pass(20);

    assertThat(halts).hasSize(2);
    assertThat(shop.active()).hasSize(6).doesNotContain(culprit);
  }

  @Test
  void theMembersOfItsGroupBeforeItRun() {
    declare(it -> it.group("all", 2));
    code =
        List.of(
            code.get(0),
            service("disk", it -> it.group("all", 1)),
            service("web", it -> it.group("all", 3)));
    start(3);

    passUntilHalt(2);
    pass(20);

    assertThat(halts).hasSize(2);
    assertThat(shop.active()).containsExactly("disk");
  }
}
