package io.pacekeeper.lab.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.audit.Cause.Effect;
import io.pacekeeper.lab.evidence.EvidenceCheck;
import io.pacekeeper.lab.evidence.EvidenceCheck.Death;
import io.pacekeeper.lab.evidence.EvidenceLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each check on evidence that is in order, and on evidence that is not. Times are seconds. */
class AuditTest {
  private static final long SECOND = 1_000_000_000;

  private final List<Fact> facts = new ArrayList<>();
  private final List<EvidenceLine> services = new ArrayList<>();
  private final List<Death> deaths = new ArrayList<>();
  private final List<History.Exit> exits = new ArrayList<>();
  private final List<Cause> causes = new ArrayList<>();
  private final List<Long> rests = new ArrayList<>();

  @Test
  void aServiceStartsOnlyWhenTheOneBeforeItIsReady() {
    given("1 n1 ledger start 1", "3 n2 invoices start 1", "4 n1 READY ledger 1 0");
    assertFinds("started before ledger was ready");

    given("2 n1 READY ledger 1 0");
    assertPasses();
  }

  @Test
  void aServiceThatHasStartedTooEarlyRestartsBeforeTheClusterRests() {
    cause(Effect.EARLY_START, "", 0, 9);
    cause(Effect.STOP, "", 0, 10);
    exits.add(new History.Exit("n3", SECOND, "killed"));
    cause(Effect.DEATH, "n3", 0, 9);
    rests.add(9 * SECOND);
    given("1 n2 invoices start 1", "2 n1 ledger start 2", "3 n1 READY ledger 2 0");
    assertFinds("did not restart after ledger");

    given("4 n2 invoices stop 1", "5 n2 invoices start 3");
    assertPasses();
  }

  @Test
  void anOutageExcusesAnEarlyStartOnlyIfADeathFollowsIt() {
    cause(Effect.EARLY_START, "", 2, 9);
    cause(Effect.DEATH, "", 0, 9);
    exits.add(new History.Exit("n1", SECOND, "killed"));
    given("5 n2 invoices start 1");
    assertFinds("started before ledger was ready");

    exits.add(new History.Exit("n3", 4 * SECOND, "killed"));
    assertPasses();
  }

  @Test
  void aServiceStopsOnlyForACause() {
    given("1 n1 ledger start 1", "5 n1 ledger stop 1", "6 n1 ledger start 2");
    assertFinds("a service stopped without a cause");

    cause(Effect.STOP, "", 4, 6);
    assertPasses();
  }

  @Test
  void aConfirmedCheckpointIsLostOnlyWithTheCommitsOfTheStore() {
    given("1 n1 SAVED tenant:0 1 7", "2 n1 SAVED tenant:1 1 9", "3 n2 FOUND tenant:0 2 7 4");
    assertPasses();

    given("4 n1 SAVED tenant:0 1 8");
    cause(Effect.LOST_COMMITS, "", 5, 6);
    assertFinds("a checkpoint was lost");

    cause(Effect.LOST_COMMITS, "", 3, 4);
    assertPasses();
  }

  @Test
  void allOldShardsStopBeforeOneOfAnotherNumberStarts() {
    given("1 n1 tenant:0 start 1", "1 n1 FOUND tenant:0 1 0 4", "3 n2 FOUND tenant:5 2 0 6");
    assertFinds("two numbers of shards");

    given("2 n1 tenant:0 stop 1");
    assertPasses();
  }

  @Test
  void aRunLastsUntilItEndsOrItsJvmDies() {
    cause(Effect.STOP, "", 0, 10);
    given("1 n1 BEGAN report 1 0 1", "5 n2 BEGAN report 2 0 2", "6 n1 THREW report 1 0 1");
    assertFinds("two runs overlapped");

    deaths.add(new Death("n1", 4 * SECOND));
    assertPasses();
  }

  @Test
  void aJobWithTheDefaultsRepeatsNoRunEvenAfterARestore() {
    cause(Effect.STOP, "", 0, 10);
    cause(Effect.LOST_COMMITS, "", 0, 2);
    given("1 n1 BEGAN poll 1 0 1", "2 n1 THREW poll 1 0 1", "3 n2 BEGAN poll 2 0 2");
    assertFinds("a run began twice");
  }

  @Test
  void aRepetitionIsANewAttemptUnlessTheStoreHasLostTheFirst() {
    cause(Effect.STOP, "", 0, 10);
    given("1 n1 BEGAN billing 1 0 1", "2 n1 THREW billing 1 0 1", "3 n2 BEGAN billing 2 0 1");
    assertFinds("a run began twice");

    cause(Effect.LOST_COMMITS, "", 0, 2);
    assertPasses();
  }

  @Test
  void aRunThatHasReturnedIsRepeatedOnlyIfItsNodeCouldNotStoreThat() {
    given("1 n1 BEGAN report 1 0 1", "3 n1 RETURNED report 1 0 1", "6 n2 BEGAN report 2 0 2");
    cause(Effect.STOP, "", 0, 9);
    cause(Effect.FENCING, "n2", 0, 9);
    cause(Effect.FENCING, "n1", 0, 2);
    assertFinds("a run began twice");

    cause(Effect.FENCING, "n1", 4, 5);
    assertPasses();
  }

  @ParameterizedTest
  @CsvSource({"report, STOP, 6", "billing, SILENCE, 3"})
  void aRunThrowsOnlyForACause(String job, Effect effect, long until) {
    given("1 n1 BEGAN " + job + " 1 0 1", "5 n1 THREW " + job + " 1 0 1");
    cause(Effect.STOP, "", 2, 3);
    assertFinds("a run threw without a cause");

    cause(effect, "", 2, until);
    assertPasses();
  }

  @Test
  void aJobThatKeepsBeginningHasToSucceed() {
    deaths.add(new Death("n1", 2 * SECOND));
    given("1 n1 BEGAN report 1 0 1", "500 n2 BEGAN report 2 0 2", "600 n1 ACCOUNT report 0 0");
    assertFinds("a job has never succeeded");

    given("590 n2 RETURNED report 2 0 2");
    assertPasses();
  }

  @Test
  void theBillingLosesDueTimesOnlyByACleanup() {
    given("1 n1 BEGAN billing 1 0 1", "2 n1 ABANDONED billing 0 0", "9 n1 CLEANUP billing 0 0");
    given("8 n1 ABANDONED billing 0 1", "8 n1 ACCOUNT billing 0 5000 0,0,1");
    assertFinds("has skipped or dropped");

    given("7 n1 CLEANUP billing 0 0");
    assertPasses();
  }

  @Test
  void eachDueTimeSucceedsOrIsListed() {
    given(
        "1 n1 BEGAN poll 1 0 1",
        "2 n1 RETURNED poll 1 0 1",
        "8 n1 ACCOUNT poll 0 6000 2000,4000,2");
    assertPasses();

    given("9 n1 ACCOUNT poll 0 8000 2000,4000,2");
    assertFinds("6000 of poll has neither succeeded, nor is it listed");
  }

  @Test
  void aJoinedRangeAccountsOnlyForAsManyAsItCounts() {
    given("1 n1 BEGAN poll 1 0 1", "8 n1 ACCOUNT poll 0 6000 0,4000,2");
    assertFinds("3 due times have not succeeded, but fewer are listed");
  }

  @Test
  void aJobThatBeginsNothingAnyMoreIsFound() {
    given("1 n1 BEGAN report 1 0 1", "600 n1 ACCOUNT report 0 0");
    assertFinds("a job has stood still");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 0 | '' | committed twice",
        "'' | '' | neither succeeded",
        "0 | 0,0,1 | listed as not done"
      })
  void withExactlyOnceASuccessHasOneRowAndAnyOtherRunNone(
      String rows, String listed, String found) {
    given("1 n1 BEGAN billing 1 0 1", "2 n1 RETURNED billing 1 0 1");
    given("3 n1 ROWS billing 0 0 0", "3 n1 ACCOUNT billing 0 5000");
    assertPasses();

    given("4 n1 ROWS billing 0 0 " + rows, "4 n1 ACCOUNT billing 0 5000 " + listed);
    assertFinds(found);
  }

  @Test
  void aHaltNeedsAFaultOfThatNodeAtThatTime() {
    exits.add(new History.Exit("n1", 5 * SECOND, "exit status 79"));
    cause(Effect.DEATH, "n2", 0, 9);
    cause(Effect.DEATH, "n1", 0, 4);
    cause(Effect.FENCING, "n1", 0, 9);
    assertFinds("a JVM ended without a cause");

    cause(Effect.DEATH, "n1", 4, 6);
    assertPasses();
  }

  @Test
  void aFencingNeedsACauseWhenItIsFirstTold() {
    given("5 n2 FENCED n1 0 0 abc", "50 n3 FENCED n1 0 0 abc");
    assertFinds("a node was fenced without a cause");

    cause(Effect.FENCING, "", 4, 6);
    assertPasses();
  }

  @Test
  void aCallOfTheDeviceNeedsACauseAndExplainsADeath() {
    given("5 n2 DEVICE_CALLED n1 0 0", "5 n2 SWITCHED_OFF n1 0 0");
    exits.add(new History.Exit("n1", 6 * SECOND, "exit status 137"));
    assertFinds("the device was called without a cause");

    cause(Effect.DEVICE, "n1", 4, 6);
    assertPasses();
  }

  @ParameterizedTest
  @ValueSource(strings = {"HEALTHY", "DEGRADED"})
  void theStatusMissesAServiceWithinSecondsOrAfterASilenceWithinALease(String health) {
    cause(Effect.STOP, "", 0, 10);
    given("1 n1 ledger start 1", "10 n1 ledger stop 1", "60 n2 ledger start 2");
    given("11 n2 STATUS status 0 0 " + health, "13 n2 STATUS status 0 0 " + health);
    given("50 n2 STATUS status 0 1 FAILED", "59 n2 STATUS status 0 0 " + health);
    assertPasses();

    given("20 n2 STATUS status 0 0 " + health);
    assertFinds("status() has hidden that ledger was down");

    cause(Effect.SILENCE, "", 9, 60);
    assertPasses();

    given("40 n2 STATUS status 0 0 " + health);
    assertFinds("status() has hidden that ledger was down");
  }

  @Test
  void theStatusIsNotHealthyWhileTheFrequentJobDoesNotRun() {
    given("1 n1 BEGAN poll 1 0 1", "2 n1 RETURNED poll 1 0 1", "31 n1 BEGAN poll 1 30000 1");
    given("10 n2 STATUS status 0 0 HEALTHY", "20 n2 STATUS status 0 0 HEALTHY");
    assertFinds("has hidden that poll was down");

    cause(Effect.WRONG_CLOCK, "", 0, 5);
    assertPasses();
  }

  @Test
  void threadsHeapAndStoredBytesMayGrowOnlyALittle() {
    Footprint warm = footprint(80, 40, 40);

    assertThat(footprint(90, 45, 50).excessOver(warm)).isEmpty();
    assertThat(footprint(140, 40, 40).excessOver(warm))
        .singleElement()
        .asString()
        .contains("threads");
    assertThat(footprint(80, 60, 40).excessOver(warm)).singleElement().asString().contains("heap");
    assertThat(footprint(80, 40, 130).excessOver(warm))
        .singleElement()
        .asString()
        .contains("stored");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 9, too short",
    "9, 1, No JVM was measured twice",
    "9, 9, heap and stored bytes are bounded"
  })
  void onlyWhatHadTimeToGrowIsCalledBounded(int minutes, int oldestJvm, String verdict) {
    Footprint last =
        new Footprint(Duration.ofMinutes(minutes), 3, 80, 40, 40, Duration.ofMinutes(oldestJvm));

    assertThat(last.verdictSince(footprint(80, 40, 40))).contains(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "SAVED tenant:0, SAVED tenant:1, tenant:0 has saved no checkpoint",
    "billing 0 600000, billing 0 500000, the account of billing is behind the clock",
    "status 0 0 HEALTHY, status 0 -1 UNKNOWN, status() on n1 answers UNKNOWN",
    "n1 STATUS status, n2 STATUS status, status() on n1 answers nothing",
    "recentStatus 0 0 HEALTHY, recentStatus 0 0 DEGRADED, recentStatus() on n1 answers DEGRADED"
  })
  void atTheEndEverythingWorks(String good, String bad, String defect) {
    given("1 n1 SAVED tenant:0 1 1", "1 n1 ACCOUNT poll 0 600000");
    given("1 n1 ACCOUNT report 0 500000", "1 n1 ACCOUNT billing 0 600000");
    given("1 n1 STATUS status 0 0 HEALTHY", "1 n1 STATUS recentStatus 0 0 HEALTHY");
    assertThat(defects()).isEmpty();

    facts.replaceAll(fact -> Fact.parse(fact.toString().replace(good, bad)));
    assertThat(defects()).containsExactly(defect);
  }

  private List<String> defects() {
    return new Calm(facts, List.of("n1"), List.of("tenant:0"), Instant.ofEpochSecond(600))
        .defects();
  }

  private static Footprint footprint(long threads, long heapMb, long storedKb) {
    return new Footprint(Duration.ZERO, 3, threads, heapMb << 20, storedKb << 10, Duration.ZERO);
  }

  private void given(String... lines) {
    for (String line : lines) {
      String inNanos = line.replaceFirst(" ", "000000000 ");
      if (line.matches(".* (start|stop) .*")) {
        services.add(EvidenceLine.parse(inNanos));
      } else {
        facts.add(Fact.parse(inNanos));
      }
    }
    facts.sort(Comparator.comparingLong(Fact::nanos));
  }

  private void cause(Effect effect, String node, long from, long to) {
    causes.add(new Cause(effect, node, from * SECOND, to * SECOND));
  }

  private void assertPasses() {
    assertThat(violations()).isEmpty();
  }

  private void assertFinds(String words) {
    assertThat(violations()).singleElement().asString().contains(words);
  }

  private List<String> violations() {
    EvidenceCheck check = EvidenceCheck.of(services, deaths);
    return Audit.of(new History(Duration.ofSeconds(20), facts, check, deaths, exits, causes, rests))
        .violations();
  }
}
