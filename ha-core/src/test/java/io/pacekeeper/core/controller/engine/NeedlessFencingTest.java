package io.pacekeeper.core.controller.engine;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a device must not be called. The lease lasts 8 s, and n1 is the first DC. */
class NeedlessFencingTest {
  private static final ResourceDefinition[] RESOURCES = {
    ResourceDefinition.ofDefaults("a"),
    ResourceDefinition.ofDefaults("b"),
    ResourceDefinition.ofDefaults("c")
  };
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Duration LONG_OUTAGE = ofSeconds(12);

  /** Longer than the time to return. */
  private static final Duration A_WHILE = ofSeconds(25);

  private final TinyCluster cluster = new TinyCluster();

  private void form() {
    form(FencingOptions.DEFAULTS.weakest(), true);
  }

  private void form(Means weakest, boolean startupFencing) {
    NODES.forEach(node -> cluster.join(node, RESOURCES));
    cluster.pass(ofSeconds(3));
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    FencingDefinition fencing =
        FencingDefinition.of(List.of(FencingDeviceDefinition.builder("ipmi").build()), List.of());
    TreeMap<String, ConfigDocument.Application> all = new TreeMap<>(config.applications());
    all.put(
        ConfigDocument.ADMINISTRATOR, new ConfigDocument.Application(1, new TreeMap<>(), fencing));
    FencingOptions options =
        new FencingOptions(
            FencingAction.REBOOT, ofSeconds(60), 10, true, Duration.ZERO, startupFencing, weakest);
    cluster.write(
        DocumentKey.CONFIG,
        new ConfigDocument(
            Fixtures.clusterOptions(
                true, false, false, true, ClusterOptions.DEFAULTS.maxLease(), options),
            all,
            config.overrides(),
            config.change()));
    cluster.pass(ofSeconds(3));
  }

  /** The store is away for all nodes, and one JVM ends meanwhile. */
  private void outage(Duration time, String ended) {
    NODES.forEach(node -> cluster.node(node).disconnect());
    cluster.pass(time);
    lose(ended);
    NODES.stream()
        .filter(node -> !node.equals(ended))
        .forEach(node -> cluster.node(node).beginSession());
  }

  private void lose(String node) {
    cluster.node(node).kill();
    cluster.node(node).expireSession();
  }

  private List<String> calls() {
    return NODES.stream()
        .flatMap(node -> cluster.node(node).fences.stream())
        .map(call -> call.action() + " " + call.node())
        .toList();
  }

  private void answer(String caller, FencingResult result) {
    FencingCall call = cluster.node(caller).fences.remove(0);
    cluster.node(caller).tell(new Input.Fenced(call, result, /* splitsReboot= */ true));
    cluster.pass(ofMillis(1100));
  }

  private List<String> warnings() {
    return ClusterView.of(cluster.store.values(), cluster.now().wall()).status().warnings();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n3"})
  void aJvmThatEndsInAnOutageThatNoLeaseOutlastsKeepsItsHost(String ended) {
    form();
    outage(LONG_OUTAGE, ended);
    cluster.pass(A_WHILE);

    assertThat(calls()).isEmpty();
    assertThat(cluster.lease(ended).state()).isEqualTo(State.REVOKED);
    assertThat(cluster.activeTimes()).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void aJvmThatStartsAfterTheOutageLearnsOfItFromTheOthers() {
    form();
    outage(LONG_OUTAGE, "n3");
    cluster.pass(ofSeconds(1));
    cluster.join("n4", RESOURCES);
    cluster.pass(ofSeconds(3));
    Stream.of("n1", "n2")
        .forEach(node -> cluster.node(node).tell(new Input.LeaveRequested("it is closed")));
    cluster.pass(A_WHILE);

    assertThat(cluster.term().node()).isEqualTo("n4");
    assertThat(cluster.lease("n3").state()).isEqualTo(State.REVOKED);
    assertThat(cluster.node("n4").fences).isEmpty();
  }

  @Test
  void afterAShorterOutageTheHostIsFenced() {
    form();
    outage(ofSeconds(5), "n3");
    cluster.pass(A_WHILE);

    assertThat(calls()).containsExactly("REBOOT n3");
  }

  @Test
  void aNodeThatIsLostAfterTheOutageIsFenced() {
    form();
    outage(LONG_OUTAGE, "n3");
    cluster.pass(ofSeconds(2));
    lose("n2");
    cluster.pass(A_WHILE);

    assertThat(calls()).containsExactly("REBOOT n2");
  }

  @Test
  void aCallerWhoseOwnLeaseRanOutFencesIfAnotherMemberKeptItsLease() {
    form();
    cluster.node("n1").disconnect();
    cluster.pass(ofSeconds(6));
    lose("n3");
    cluster.node("n2").disconnect();
    cluster.pass(ofMillis(2100));
    cluster.node("n1").connect();
    cluster.node("n2").connect();
    cluster.pass(A_WHILE);

    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(calls()).containsExactly("REBOOT n3");
  }

  @Test
  void aRequestOfBeforeTheOutageIsCarriedOut() {
    form();
    lose("n3");
    cluster.pass(ofSeconds(3));
    answer("n1", FencingResult.failed("it is busy"));
    answer("n1", FencingResult.failed("it is busy"));
    cluster.node("n1").fences.clear();
    outage(LONG_OUTAGE, "n3");
    cluster.pass(ofSeconds(100));

    assertThat(calls()).containsOnly("REBOOT n3").isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeWhoseServicesNeedItsDeathIsFencedAfterAnyOutage(boolean startupFencing) {
    form(Means.COMPANION, startupFencing);
    outage(LONG_OUTAGE, "n3");
    cluster.pass(A_WHILE);

    assertThat(calls()).containsExactly("REBOOT n3");
  }

  @Test
  void theLastWordsOfAJvmThatCannotReleaseItsLeaseSayHowToKeepTheHost() {
    form();
    Node n3 = cluster.node("n3");
    n3.disconnect();
    n3.tell(new Input.LeaveRequested("it is closed"));
    cluster.pass(ofSeconds(9));

    assertThat(n3.events.get(n3.events.size() - 1).describe())
        .contains(
            "a fencing device may switch its host off",
            "start the node again",
            "pk fence confirm n3 --force");
  }

  @Test
  void aJvmThatReleasesItsLeaseWarnsOfNoDevice() {
    form();
    cluster.node("n3").tell(new Input.LeaveRequested("it is closed"));
    cluster.pass(ofSeconds(3));

    assertThat(cluster.lease("n3").state()).isEqualTo(State.RELEASED);
    assertThat(cluster.node("n3").events)
        .noneMatch(event -> event.describe().contains("may switch"));
  }

  @ParameterizedTest
  @CsvSource({"n3, 5, 5", "n1, 5, 5", "n3, 30, 6", "n3, 1, 2", "n3, 0, 2"})
  void aDeviceWaitsForTheSessionThatTheNodeAskedForWithinOneToThreeQuartersOfTheLease(
      String lost, int asked, int waits) {
    cluster.requestedSession = ofSeconds(asked);
    form();
    int version = cluster.store.get(DocumentKey.lease(lost)).version();
    while (cluster.store.get(DocumentKey.lease(lost)).version() == version) {
      cluster.pass(ofMillis(50));
    }
    lose(lost);

    cluster.pass(ofSeconds(waits).minusMillis(200));
    assertThat(calls()).isEmpty();
    cluster.pass(ofMillis(400));
    assertThat(calls()).containsExactly("REBOOT " + lost);
  }

  @Test
  void theLeasesOfAClusterWithoutDevicesHaveNoHints() {
    cluster.requestedSession = ofSeconds(5);
    cluster.join("n1", RESOURCES);
    cluster.pass(ofSeconds(3));

    assertThat(cluster.lease("n1").hints()).isEqualTo(FencingHints.NONE);
  }

  private void endTheCaller() {
    lose("n1");
    cluster.node("n1").fences.clear();
    cluster.write(DocumentKey.lease("n1"), cluster.lease("n1").with(State.DEAD));
  }

  @Test
  void aHostThatAVanishedCallerHasRebootedIsNotRebootedAgain() {
    form();
    lose("n3");
    cluster.pass(ofSeconds(3));
    assertThat(calls()).containsExactly("REBOOT n3");
    endTheCaller();
    cluster.pass(ofSeconds(30));
    Node rebooted = cluster.join("n3", RESOURCES);
    rebooted.disconnect(); // It is slower than the DC to hear that the call is over.
    cluster.pass(ofSeconds(45));
    rebooted.connect();
    cluster.pass(ofSeconds(60));

    assertThat(calls()).isEmpty();
    assertThat(cluster.lease("n3").state()).isEqualTo(State.HELD);
    assertThat(warnings()).noneMatch(warning -> warning.contains("may be off"));
  }

  private void switchOffAfterASlowReboot() {
    form();
    lose("n3");
    cluster.pass(ofSeconds(61));
    answer("n1", FencingResult.unknown("it timed out"));
    assertThat(calls()).containsExactly("OFF n3");
    answer("n1", FencingResult.succeeded());
    assertThat(calls()).containsExactly("ON n3");
    assertThat(cluster.read(DocumentKey.fencing("n3"), FencingDocument.class).request()).isNull();
  }

  @Test
  void theStatusSaysThatAHostMayBeOffFromTheLastFailedOnUntilTheNodeJoins() {
    switchOffAfterASlowReboot();
    answer("n1", FencingResult.failed("it is busy"));
    answer("n1", FencingResult.failed("it is busy"));
    cluster.pass(Duration.ofMinutes(5));

    assertThat(calls()).isEmpty();
    assertThat(warnings())
        .contains(
            "the device ipmi has not finished the reboot of n3, so its host may be off: check its power");

    cluster.join("n3", RESOURCES);
    cluster.pass(ofSeconds(3));
    assertThat(warnings()).noneMatch(warning -> warning.contains("may be off"));
  }

  @Test
  void anOnThatSucceedsAtItsSecondAttemptLeavesNoWarning() {
    switchOffAfterASlowReboot();
    answer("n1", FencingResult.failed("it is busy"));
    answer("n1", FencingResult.succeeded());

    assertThat(warnings()).noneMatch(warning -> warning.contains("may be off"));
    assertThat(cluster.node("n1").events)
        .noneMatch(event -> event.describe().contains("may be off"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 600})
  void theStatusSaysThatAHostMayBeOffIfTheCallerVanishesBeforeOn(int seconds) {
    switchOffAfterASlowReboot();
    endTheCaller();
    cluster.pass(ofSeconds(seconds));

    assertThat(calls()).isEmpty();
    assertThat(warnings())
        .contains(
            "n1 has not finished the fencing of n3, so the host of n3 may be off: check its power");
  }

  @Test
  void failedRebootsDoNotEndTheWarningThatAHostMayBeOff() {
    form();
    lose("n3");
    cluster.pass(ofSeconds(3));
    endTheCaller();
    cluster.pass(ofSeconds(80));
    while (cluster.read(DocumentKey.fencing("n3"), FencingDocument.class).request() != null) {
      if (calls().isEmpty()) {
        cluster.pass(ofSeconds(1));
      } else {
        answer("n2", FencingResult.failed("there is no route"));
      }
    }

    assertThat(warnings())
        .contains(
            "n1 has not finished the fencing of n3, so the host of n3 may be off: check its power");
  }

  private void confirmByCompanion() {
    FencingDocument known = cluster.read(DocumentKey.fencing("n3"), FencingDocument.class);
    String life = cluster.lease("n3").incarnation();
    cluster.write(
        DocumentKey.fencing("n3"),
        known.with(new Confirmation(life, Means.COMPANION, "n3", cluster.now().wall())));
  }

  @Test
  void theStatusSaysThatAHostMayBeOffIfNoCallFollowsARebootThatTimedOut() {
    form();
    lose("n3");
    cluster.pass(ofSeconds(5));
    confirmByCompanion(); // The reboot has begun with a shutdown.
    cluster.pass(ofSeconds(56));
    answer("n1", FencingResult.unknown("it timed out"));

    assertThat(calls()).isEmpty();
    assertThat(warnings())
        .contains(
            "the device ipmi has not finished the reboot of n3, so its host may be off: check its power");
  }

  @Test
  void aRebootThatSucceedsAfterOneThatTimedOutLeavesNoWarning() {
    switchOffAfterASlowReboot();
    answer("n1", FencingResult.succeeded());

    assertThat(warnings()).noneMatch(warning -> warning.contains("may be off"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatHasReturnedAfterAFailedOnIsNotTakenForOffWhenItEnds(boolean cleanly) {
    form(Means.COMPANION, true);
    Node n3 = cluster.node("n3");
    n3.disconnect();
    n3.expireSession();
    cluster.pass(ofSeconds(61));
    answer("n1", FencingResult.unknown("it timed out"));
    while (!calls().isEmpty()) {
      FencingCall call = cluster.node("n1").fences.remove(0);
      cluster.node("n1").tell(new Input.Fenced(call, FencingResult.failed("there is no route")));
      cluster.pass(ofMillis(1100));
    }
    String life = cluster.lease("n3").incarnation();
    n3.beginSession();
    cluster.pass(A_WHILE);
    assertThat(cluster.lease("n3").incarnation()).isEqualTo(life);

    if (cleanly) {
      n3.tell(new Input.LeaveRequested("it is closed"));
    } else {
      confirmByCompanion();
      lose("n3");
    }
    cluster.pass(ofSeconds(3));

    assertThat(cluster.store).doesNotContainKey(DocumentKey.member("n3"));
    assertThat(warnings()).noneMatch(warning -> warning.contains("may be off"));
  }
}
