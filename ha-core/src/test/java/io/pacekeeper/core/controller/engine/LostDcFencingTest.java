package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingCall;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The DC n1 is lost, and has a device. Leases last eight seconds, and are revoked after 8.8. */
class LostDcFencingTest {
  private static final ResourceDefinition[] RESOURCES = {
    ResourceDefinition.ofDefaults("a"),
    ResourceDefinition.ofDefaults("b"),
    ResourceDefinition.ofDefaults("c")
  };
  private static final Duration SILENCE = Duration.ofMillis(2100);
  private static final Duration MOMENT = Duration.ofMillis(300);
  private static final DocumentKey LEDGER = DocumentKey.fencing("n1");

  private final TinyCluster cluster = new TinyCluster();
  private final Node dc = cluster.join("n1", RESOURCES);
  private final Node first = cluster.join("n2", RESOURCES);
  private final Node second = cluster.join("n3", RESOURCES);

  @BeforeEach
  void eachNodeRunsAResource() {
    cluster.pass(Duration.ofSeconds(3));
    declare(List.of(), device("ipmi"));
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(dc.active).hasSize(1);
  }

  @Test
  void theFirstCandidateCallsTheDeviceAndTakesTheTermWhenItHasAnswered() {
    lose(dc);
    assertThat(first.fences).extracting(FencingCall::node).containsExactly("n1");
    assertThat(second.fences).isEmpty();
    assertThat(ledger().request().candidate()).isEqualTo("n2");
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(cluster.activeTimes()).hasSize(2);

    answer(first, FencingResult.succeeded());

    assertThat(cluster.term().node()).isEqualTo("n2");
    assertThat(cluster.lease("n1").state()).isEqualTo(State.DEAD);
    assertThat(ledger().request()).isNull();
    assertThat(cluster.activeTimes()).hasSize(3);
    assertThat(first.events)
        .filteredOn(ClusterEvent.NodeFenced.class::isInstance)
        .singleElement()
        .extracting(ClusterEvent::describe)
        .asString()
        .startsWith("n1 is confirmed dead by the device ipmi");
  }

  @Test
  void aDcThatRenewsItsLeaseIsNotFencedForTheLossOfItsSession() {
    dc.fate = transaction -> touches(transaction, DocumentKey.member("n1")) ? Fate.LOST : Fate.DONE;
    dc.expireSession();
    cluster.pass(Duration.ofSeconds(6));
    assertThat(cluster.store).doesNotContainKeys(LEDGER, DocumentKey.member("n1"));
  }

  @Test
  void aSilentDcIsNotFencedWhileItHasItsSession() {
    dc.paused = true;
    cluster.pass(Duration.ofSeconds(5));
    assertThat(cluster.store).doesNotContainKey(LEDGER);
  }

  @Test
  void theRequestIsStoredBeforeTheCall() {
    first.fate = transaction -> touches(transaction, LEDGER) ? Fate.LOST : Fate.DONE;
    second.fate = first.fate;
    lose(dc);
    assertThat(first.fences).isEmpty();
    assertThat(second.fences).isEmpty();
  }

  @Test
  void theSecondCandidateStepsInForAFirstThatDoesNothing() {
    first.paused = true;
    lose(dc);
    first.paused = false;
    cluster.pass(MOMENT);
    assertThat(second.fences).hasSize(1);
    assertThat(first.fences).isEmpty();
  }

  @Test
  void aRequestPassesToAnotherCandidateOnlyWhenTheLeaseOfTheFirstIsOver() {
    lose(dc);
    answer(first, FencingResult.failed("it broke"));
    lose(first);
    assertThat(second.fences).isEmpty();

    cluster.write(DocumentKey.lease("n2"), cluster.lease("n2").with(State.DEAD));
    cluster.pass(MOMENT);

    assertThat(second.fences).extracting(FencingCall::node).containsExactly("n1");
  }

  @Test
  void aCandidateThatLosesTheStoreDuringTheDelayFencesNobody() {
    declare(List.of(), device("ipmi").delayBase(Duration.ofSeconds(1)));
    lose(dc);
    assertThat(ledger().request().candidate()).isEqualTo("n2");

    // Only what fences is lost, so that its lease and its connection seem to be in order.
    first.fate = transaction -> touches(transaction, DocumentKey.TERM) ? Fate.LOST : Fate.DONE;
    cluster.pass(Duration.ofSeconds(2));
    assertThat(first.fences).isEmpty();

    first.fate = transaction -> Fate.DONE;
    cluster.pass(Duration.ofSeconds(1));
    assertThat(first.fences).hasSize(1);
  }

  @Test
  void aCandidateThatIsToBeFencedItselfLeavesItToTheNext() {
    dc.paused = true;
    ask("n2");
    lose(dc);
    assertThat(first.fences).isEmpty();
    assertThat(second.fences).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void theFirstNodeThatIsBackAfterAnOutageGivesTheOthersTime(String early) {
    cluster.nodes.values().forEach(Node::disconnect);
    cluster.nodes.values().forEach(Node::expireSession);
    cluster.pass(Duration.ofSeconds(3));
    cluster.node(early).beginSession();
    cluster.pass(Duration.ofSeconds(1));
    cluster.nodes.values().stream().filter(node -> !node.connected).forEach(Node::beginSession);
    cluster.pass(Duration.ofSeconds(10));

    assertThat(cluster.store.keySet()).noneMatch(key -> key.kind() == DocumentKey.Kind.FENCING);
  }

  @Test
  void aCandidateWithANewSessionGivesTheDcTimeToReturn() {
    dc.kill();
    dc.expireSession();
    second.paused = true;
    cluster.pass(Duration.ofMillis(900));
    first.beginSession();

    cluster.pass(Duration.ofSeconds(6));
    assertThat(cluster.store).doesNotContainKey(LEDGER);

    cluster.pass(Duration.ofSeconds(4));
    assertThat(cluster.term().node()).as("the DC after the lease").isEqualTo(first.name);
  }

  @Test
  void aDcThatIsBackDoesNotFenceTheCandidateThatFencesIt() {
    returnAloneDuringTheCall();
    cluster.pass(Duration.ofSeconds(4));
    assertThat(first.fences).hasSize(1);
    assertThat(dc.fences).isEmpty();
  }

  @Test
  void aDcThatIsBackDropsTheRequestWhenItsCandidateIsGone() {
    returnAloneDuringTheCall();
    cluster.pass(Duration.ofSeconds(15));
    assertThat(ledger().request()).isNull();

    Node late = cluster.join("n4", RESOURCES);
    cluster.pass(Duration.ofSeconds(3));
    assertThat(late.fences).isEmpty();
    assertThat(cluster.term().node()).isEqualTo("n1");
  }

  @Test
  void aDcThatIsBackBetweenTwoCallsKeepsItsLease() {
    String incarnation = cutOff(dc);
    answer(first, FencingResult.failed("it broke"));

    dc.beginSession();
    cluster.pass(Duration.ofSeconds(15));

    assertThat(first.fences).isEmpty();
    assertThat(cluster.term().incarnation()).isEqualTo(incarnation);
    assertThat(ledger().request()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"n1, n2", "n3, n1"})
  void aNodeThatIsBackBetweenTwoSuppliesKeepsTheSecond(String lost, String calling) {
    declare(
        List.of(FencingTopology.forNodesLike("n.*").level("a", "b")),
        device("a"),
        device("b").delayBase(Duration.ofSeconds(2)));
    Node caller = cluster.node(calling);
    String incarnation = cutOff(cluster.node(lost));
    answer(caller, FencingResult.succeeded());

    cluster.node(lost).beginSession();
    cluster.pass(Duration.ofSeconds(3));

    assertThat(answer(caller, FencingResult.succeeded()).action()).isEqualTo(FencingAction.ON);
    cluster.pass(Duration.ofSeconds(15));
    assertThat(caller.fences).isEmpty();
    assertThat(cluster.lease(lost).incarnation()).isEqualTo(incarnation);
  }

  @Test
  void aNodeThatIsBackWhileItsSecondSupplyIsBusyKeepsItsLease() {
    declare(List.of(FencingTopology.forNodesLike("n.*").level("a", "b")), device("a"), device("b"));
    lose(first);
    answer(dc, FencingResult.succeeded());
    cutOff(second);
    dc.tell(new Input.Fenced(dc.fences.remove(1), FencingResult.succeeded()));
    cluster.pass(MOMENT);

    second.beginSession();
    cluster.pass(Duration.ofSeconds(2));

    assertThat(cluster.lease("n3").state()).isEqualTo(State.HELD);
    assertThat(dc.fences)
        .filteredOn(call -> call.node().equals("n3"))
        .extracting(FencingCall::action)
        .containsExactly(FencingAction.ON);
  }

  @Test
  void aFailedDeviceIsCalledAgainForANodeWhoseSessionOutlastsItsLease() {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    cluster.write(
        DocumentKey.CONFIG,
        config.withOptions(ClusterProperty.of("fencing").set(config.options(), "companion")));
    second.paused = true;
    cluster.pass(Duration.ofSeconds(10));

    answer(dc, FencingResult.failed("it broke"));
    cluster.pass(Duration.ofSeconds(2));

    assertThat(dc.fences).extracting(FencingCall::node).containsExactly("n3");
  }

  /** Takes the store from a node until its fencing has begun. Returns its incarnation. */
  private String cutOff(Node node) {
    node.disconnect();
    node.expireSession();
    cluster.pass(SILENCE.plus(MOMENT));
    return cluster.lease(node.name).incarnation();
  }

  private void returnAloneDuringTheCall() {
    second.tell(new Input.LeaveRequested("bye"));
    cluster.pass(Duration.ofSeconds(3));
    dc.disconnect();
    dc.expireSession();
    cluster.pass(SILENCE.plus(MOMENT));
    first.disconnect();
    first.expireSession();
    dc.beginSession();
  }

  @Test
  void theCandidateThatHasCalledWinsTheElectionSoThatNoOtherCallsAgain() {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    cluster.write(
        DocumentKey.CONFIG,
        config.withOptions(ClusterProperty.of("fencing").set(config.options(), "companion")));
    dc.kill();
    dc.expireSession();
    cluster.pass(Duration.ofMillis(500));
    first.paused = true;
    cluster.pass(SILENCE);
    first.paused = false;
    List<FencingCall> begun = List.copyOf(second.fences);

    cluster.pass(Duration.ofSeconds(9));

    assertThat(cluster.term().node()).isEqualTo("n3");
    assertThat(second.fences).hasSize(1).isEqualTo(begun);
    assertThat(first.fences).isEmpty();
  }

  @Test
  void aCandidateGoesOnInANewSession() {
    cluster.join("n4", RESOURCES);
    lose(dc);
    first.beginSession();
    cluster.pass(Duration.ofSeconds(2));
    answer(first, FencingResult.succeeded());
    assertThat(cluster.lease("n1").state()).isEqualTo(State.DEAD);
  }

  @Test
  void ifTheDeviceFailsTheLeaseDecides() {
    lose(dc);
    answer(first, FencingResult.failed("it broke"));
    cluster.pass(Duration.ofSeconds(4));
    assertThat(cluster.term().node()).isEqualTo("n1");

    cluster.pass(Duration.ofSeconds(3));

    assertThat(cluster.lease("n1").state()).isEqualTo(State.REVOKED);
    assertThat(cluster.activeTimes()).hasSize(3);
    assertThat(ledger().request()).isNotNull();
    assertThat(first.fences).as("the call that goes on").hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"n1, n2", "n2, n1"})
  void theNodeWithTheHighestPriorityGetsTheDelayWhetherItIsDcOrNot(String victim, String caller) {
    ResourceDefinition important =
        Resource.whileOpen("d", activation -> () -> {})
            .priority(10)
            .prefers(victim, 1000)
            .build()
            .definition();
    cluster.nodes.values().forEach(node -> node.tell(new Input.ResourceAdded(important)));
    cluster.pass(Duration.ofSeconds(3));
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    ClusterOptions delayed =
        ClusterProperty.of("priority-fencing-delay").set(config.options(), "2s");
    cluster.write(DocumentKey.CONFIG, config.withOptions(delayed));
    second.tell(new Input.LeaveRequested("bye"));
    cluster.pass(Duration.ofSeconds(3));
    assertThat(cluster.home("d").name).isEqualTo(victim);

    lose(cluster.node(victim));
    assertThat(cluster.store).containsKey(DocumentKey.fencing(victim));
    assertThat(cluster.node(caller).fences).isEmpty();
    cluster.pass(Duration.ofSeconds(2));
    assertThat(cluster.node(caller).fences).hasSize(1);
  }

  @Test
  void aHostThatWasSwitchedOffForARebootIsSwitchedOnByTheNewDc() {
    declare(
        List.of(FencingTopology.forNodesLike("n.").level("left", "right")),
        device("left"),
        device("right"));
    lose(dc);
    answer(first, FencingResult.succeeded());
    answer(first, FencingResult.succeeded());
    assertThat(cluster.term().node()).isEqualTo("n2");

    assertThat(answer(first, FencingResult.succeeded()).action()).isEqualTo(FencingAction.ON);
    assertThat(answer(first, FencingResult.succeeded()).action()).isEqualTo(FencingAction.ON);
  }

  @Test
  void aCallThatAnAdministratorWantsGoesOnWhenTheCandidateBecomesDc() {
    dc.paused = true;
    ask("n1");
    cluster.pass(MOMENT);
    List<FencingCall> begun = List.copyOf(first.fences);
    assertThat(begun).hasSize(1);

    dc.paused = false;
    cluster.pass(Duration.ofSeconds(2));

    assertThat(cluster.term().node()).isEqualTo("n2");
    assertThat(first.fences).isEqualTo(begun);
    dc.kill();
    answer(first, FencingResult.succeeded());
    assertThat(ledger().request()).isNull();
  }

  @Test
  void aCallGoesOnIfTheCompanionWasFirst() {
    lose(dc);
    cluster.write(DocumentKey.lease("n1"), cluster.lease("n1").with(State.DEAD));
    cluster.pass(MOMENT);
    assertThat(cluster.activeTimes()).hasSize(3);
    assertThat(ledger().switching()).isNotNull();

    answer(first, FencingResult.succeeded());

    assertThat(ledger().switching()).isNull();
    assertThat(first.fences).isEmpty();
  }

  @Test
  void aNodeStoresTheSessionThatTheStoreHasGranted() {
    int session = 30;
    Node late = cluster.add("n4");
    late.connected = true;
    late.tell(new Input.Connected(late.session, Duration.ofSeconds(session)));
    cluster.pass(MOMENT);

    assertThat(cluster.read(DocumentKey.member("n4"), MemberDocument.class).sessionTimeout())
        .hasSeconds(session);
  }

  private static FencingDeviceDefinition.Builder device(String id) {
    return FencingDeviceDefinition.builder(id);
  }

  private void declare(
      List<FencingTopology> topologies, FencingDeviceDefinition.Builder... devices) {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    FencingDefinition fencing =
        FencingDefinition.of(
            Stream.of(devices).map(FencingDeviceDefinition.Builder::build).toList(), topologies);
    TreeMap<String, ConfigDocument.Application> all = new TreeMap<>(config.applications());
    all.put(
        ConfigDocument.ADMINISTRATOR, new ConfigDocument.Application(1, new TreeMap<>(), fencing));
    cluster.write(
        DocumentKey.CONFIG,
        new ConfigDocument(config.options(), all, config.overrides(), config.change()));
    cluster.settle();
  }

  private void lose(Node node) {
    node.kill();
    node.expireSession();
    cluster.pass(SILENCE.plus(MOMENT));
  }

  private void ask(String node) {
    Request request =
        new Request(
            cluster.lease(node).incarnation(),
            Scope.HOST,
            FencingAction.OFF,
            "its disk is on fire",
            "root",
            cluster.now().wall(),
            0);
    cluster.write(DocumentKey.fencing(node), FencingDocument.EMPTY.requesting(request));
  }

  /** Answers the only call that a node has under way. */
  private FencingCall answer(Node node, FencingResult result) {
    assertThat(node.fences).hasSize(1);
    FencingCall call = node.fences.remove(0);
    node.tell(new Input.Fenced(call, result));
    cluster.pass(MOMENT);
    return call;
  }

  private FencingDocument ledger() {
    return cluster.read(LEDGER, FencingDocument.class);
  }

  private static boolean touches(Transaction transaction, DocumentKey key) {
    return transaction.steps().stream().anyMatch(step -> step.key().equals(key));
  }
}
