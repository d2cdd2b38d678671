package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes run one resource each: a on the DC n1, b on n2, c on n3. */
class SuccessionPlanTest {
  private static final Duration UNTIL_PLANNED = Duration.ofSeconds(4);
  private final TinyCluster cluster = new TinyCluster();

  private static Resource.Builder resource(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private void start() {
    start(resource("a"));
  }

  private void start(Resource.Builder first) {
    for (String name : List.of("n1", "n2", "n3")) {
      cluster
          .add(
              name,
              LeaseOptions.ofLength(Duration.ofSeconds(8)),
              first.build().definition(),
              ResourceDefinition.ofDefaults("b"),
              ResourceDefinition.ofDefaults("c"))
          .connect();
    }
    cluster.pass(UNTIL_PLANNED);
    assertThat(cluster.home("c").name).isEqualTo("n3");
    cluster.nodes.values().forEach(node -> node.events.clear());
    cluster.writes.clear();
  }

  /** Kills a node, and does what its companion does. Returns whether the plan was used. */
  private boolean crash(String name) {
    Node node = cluster.node(name);
    node.kill();
    PreparedDeath<Transaction.Step> prepared = PreparedDeath.of(name, Transaction::steps);
    for (DocumentKey key : prepared.keys()) {
      prepared = prepared.with(key, cluster.store.get(key));
    }
    DeathCertificate certificate = new DeathCertificate(name, cluster.lease(name).incarnation());
    DeathReport<Transaction.Step> report = new DeathReport<>(certificate, Transaction::steps, 0, 0);
    Instant now = cluster.now().wall();
    if (report.begin(prepared, now) instanceof DeathReport.Send<Transaction.Step> planned) {
      cluster.commit(node, new Transaction(planned.operations()), null);
    }
    if (report.read(cluster.store, now) instanceof DeathReport.Send<Transaction.Step> evidence) {
      cluster.commit(node, new Transaction(evidence.operations()), null);
    }
    return plan(name).isUsed();
  }

  private PlanDocument plan(String node) {
    return cluster.read(DocumentKey.plan(node), PlanDocument.class);
  }

  private Stored stored(String path) {
    return cluster.store.values().stream()
        .filter(one -> one.key().path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  private List<String> writersOfOrders() {
    return cluster.writes.stream()
        .filter(write -> write.touches(Kind.ORDERS))
        .map(TinyStore.Write::node)
        .toList();
  }

  private void standby(String node) {
    cluster.write(
        DocumentKey.node(node), new NodeDocument(true, false, ImmutableSortedMap.of(), null));
  }

  @ParameterizedTest
  @CsvSource({"n1, a", "n2, b", "n3, c"})
  void theCompanionGivesTheOrdersAndTheDcTellsOfThemOnce(String victim, String resource) {
    start();

    assertThat(crash(victim)).isTrue();
    cluster.pass(UNTIL_PLANNED);

    assertThat(writersOfOrders()).containsExactly(victim);
    assertThat(cluster.node(cluster.term().node()).events)
        .extracting(event -> event.getClass().getSimpleName())
        .containsOnlyOnce("NodeFenced", "TransitionOrdered", "ResourcesMoved");
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .filteredOn(entry -> entry.kind() == HistoryDocument.Kind.MOVE)
        .singleElement()
        .satisfies(move ->
            assertThat(move.text())
                .startsWith(
                    resource + " moves from " + victim + " to " + cluster.home(resource).name)
                .endsWith(victim + " was lost"));
    assertThat(cluster.store).doesNotContainKey(DocumentKey.plan(victim));
  }

  @Test
  void aCandidateUsesThePlanOfADcWhoseLeaseHasEnded() {
    start();
    OrderNumber planned = plan("n1").number();

    cluster.node("n1").kill();
    cluster.pass(Duration.ofSeconds(12));

    assertThat(cluster.home("a").active).containsEntry("a", planned.token());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "config",
        "directives",
        "dc/term",
        "elected/n1",
        "nodes/n2",
        "members/n2",
        "orders/n2",
        "reports/n2",
        "reports/n3",
        "orders/n3"
      })
  void aChangeOfWhatItRestsOnVoidsAPlanBeforeTheDcKnows(String path) {
    start();
    Stored changed = stored(path);
    cluster.write(changed.key(), Objects.requireNonNull(changed.document()));

    assertThat(crash("n3")).isFalse();
    cluster.pass(Duration.ofSeconds(1));

    assertThat(cluster.activeTimes()).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void aMemberDocumentThatIsCreatedAgainVoidsAPlanBeforeTheDcKnows() {
    start();
    DocumentKey member = DocumentKey.member("n2");
    cluster.node("n1").paused = true;

    cluster.node("n2").tell(new Input.EligibilityChanged("its disk is full"));
    cluster.node("n2").inbox.addFirst(new Input.Disconnected());
    cluster.node("n2").beginSession();
    cluster.settle();

    assertThat(cluster.read(member, MemberDocument.class).obstacle()).isNotNull();
    assertThat(plan("n3").basis()).containsEntry(member, stored(member.path()).version());
    assertThat(crash("n3")).isFalse();
  }

  /** Somebody does that by hand. For a member document, a node of an older version does it, too. */
  @ParameterizedTest
  @ValueSource(
      strings = {"config", "directives", "nodes/n2", "members/n2", "orders/n2", "reports/n2"})
  void theDcVoidsItsPlansAtOnceWhenADocumentComesBackWithTheSameVersion(String path) {
    start();
    Stored old = stored(path);
    Document document = Objects.requireNonNull(old.document());
    cluster.node("n2").paused = true;

    cluster.delete(old.key());
    for (int version = 0; version <= old.version(); version++) {
      cluster.write(old.key(), document);
    }
    assertThat(plan("n3").basis()).containsEntry(old.key(), stored(path).version());
    // The DC hears only the outcome, as it does when ZooKeeper's watch fires late.
    Node dc = cluster.node("n1");
    dc.inbox.clear();
    dc.tell(new Input.Changed(stored(path)));
    cluster.settle();

    assertThat(crash("n3")).isFalse();
  }

  @Test
  void plansAreMadeAgainAfterASessionHasExpired() {
    start();

    cluster.node("n2").beginSession();
    cluster.pass(UNTIL_PLANNED);

    assertThat(crash("n3")).isTrue();
  }

  @Test
  void aNodeThatIsRemovedAndJoinsAgainVoidsAPlanBeforeTheDcKnows() {
    start();
    cluster.node("n1").paused = true;
    cluster.node("n2").kill();
    cluster.node("n2").expireSession();
    cluster.write(DocumentKey.lease("n2"), cluster.lease("n2").with(LeaseDocument.State.RELEASED));
    // This is what pk deletes. The administrator then writes the settings again.
    Stream.of(Kind.NODE, Kind.ORDERS, Kind.REPORT, Kind.PLAN)
        .forEach(kind -> cluster.delete(new DocumentKey(kind, "n2")));
    cluster.write(DocumentKey.node("n2"), NodeDocument.EMPTY);
    cluster.node("n3").paused = true;

    cluster.join("n2");

    assertThat(cluster.lease("n2").state()).isEqualTo(LeaseDocument.State.HELD);
    assertThat(crash("n3")).isFalse();
  }

  @Test
  void aDecisionAndAPlanBothRaiseTheVersionOfTheElectionRecord() {
    start();
    crash("n3");
    standby("n1");
    cluster.pass(UNTIL_PLANNED);

    assertThat(cluster.writes)
        .filteredOn(write -> write.touches(Kind.ORDERS))
        .hasSizeGreaterThan(1)
        .allSatisfy(write ->
            assertThat(write.transaction().steps())
                .anyMatch(
                    step -> step instanceof Transaction.Set && step.key().kind() == Kind.ELECTED));
  }

  @Test
  void ofTwoPlansOnlyOneIsUsed() {
    start();

    assertThat(crash("n2")).isTrue();
    assertThat(crash("n3")).isFalse();
    cluster.settle();

    assertThat(cluster.node("n1").active).containsOnlyKeys("a", "b", "c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDcThatHasNotHeardOfTheOrdersDoesNotDecideBesideThem(boolean ordersAreDeleted) {
    start();
    standby("n1");
    cluster.pass(UNTIL_PLANNED);
    Node dc = cluster.node("n1");
    Node survivor = cluster.node("n2");
    dc.paused = true;

    assertThat(crash("n3")).isTrue();
    survivor.holdsOperations = true;
    cluster.settle();
    survivor.held.forEach(survivor::finish);
    survivor.paused = true;
    List<Input> heard =
        dc.inbox.stream()
            .filter(input ->
                !(input instanceof Input.Changed it && it.stored().key().kind() == Kind.ORDERS))
            .toList();
    dc.inbox.clear();
    if (ordersAreDeleted) {
      cluster.delete(DocumentKey.orders("n2"));
    }
    cluster.write(DocumentKey.node("n1"), NodeDocument.EMPTY);
    // The election record comes first, so that its version alone would let the DC write.
    dc.inbox.addFirst(
        new Input.Changed(Objects.requireNonNull(cluster.store.get(DocumentKey.elected("n1")))));
    dc.inbox.addAll(heard);

    dc.paused = false;
    cluster.settle();

    assertThat(cluster.home("c").name).isEqualTo("n2");
    assertThat(dc.active).doesNotContainKey("c");
  }

  @Test
  void aPlanEndsWhenAClaimDoes() {
    start();
    Instant end = cluster.now().wall().plusSeconds(30);
    cluster.write(
        DocumentKey.node("n2"),
        new NodeDocument(
            List.of(new Claim("ann", "disks", cluster.now().wall(), end)),
            List.of(),
            ImmutableSortedMap.of(),
            List.of(),
            ImmutableSortedMap.of()));
    cluster.pass(UNTIL_PLANNED);
    assertThat(plan("n3").until()).isEqualTo(end);

    cluster.start = cluster.start.plusSeconds(30);

    assertThat(crash("n3")).isFalse();
  }

  @Test
  void aDamagedPlanIsReplaced() {
    start();
    PlanDocument before = plan("n3");

    cluster.corrupt(DocumentKey.plan("n3"));
    cluster.pass(UNTIL_PLANNED);

    assertThat(plan("n3")).isEqualTo(before);
  }

  @Test
  void documentsThatKeepChangingArePlannedForLessAndLessOften() {
    start();

    for (int i = 0; i < 20; i++) {
      cluster.node("n2").tell(new Input.AttributeSet("load", "" + i));
      cluster.pass(Duration.ofSeconds(3));
    }

    assertThat(cluster.writes).filteredOn(TinyStore.Write::plans).hasSizeBetween(3, 9);
  }

  @Test
  void aNodeLeavesWithOneWrite() {
    start();

    cluster.node("n3").tell(new Input.LeaveRequested("test"));
    cluster.settle();

    assertThat(cluster.writes).filteredOn(write -> write.node().equals("n3")).hasSize(1);
    assertThat(writersOfOrders()).containsExactly("n3");
    assertThat(cluster.activeTimes()).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void nodesThatLeaveTogetherStartNothingForEachOther() {
    start();
    Node slower = cluster.node(plan("n3").orders().firstKey());
    slower.holdsOperations = true;

    slower.tell(new Input.LeaveRequested("test"));
    cluster.node("n3").tell(new Input.LeaveRequested("test"));
    cluster.settle();

    assertThat(plan("n3").isUsed()).isTrue();
    assertThat(slower.held)
        .extracting(Effect.RunOperation::operation)
        .containsExactly(Operation.STOP);
  }

  @Test
  void aSlowStopHandsTheLeaveOverToTheDc() {
    start();
    Node node = cluster.node("n3");
    node.holdsOperations = true;

    node.tell(new Input.LeaveRequested("test"));
    cluster.pass(Duration.ofMillis(100));
    assertThat(cluster.read(DocumentKey.report("n3"), ReportDocument.class).leaving()).isTrue();
    node.held.forEach(node::finish);
    cluster.settle();

    assertThat(writersOfOrders()).containsOnly("n1");
    assertThat(cluster.home("c")).isNotSameAs(node);
  }

  @Test
  void whatAnotherNodeNeedsIsStoppedOnlyInItsTurn() {
    start(resource("a").after("c"));
    cluster.node("n1").holdsOperations = true;

    cluster.node("n3").tell(new Input.LeaveRequested("test"));
    cluster.pass(Duration.ofSeconds(1));

    assertThat(cluster.node("n3").active).as("a has not stopped yet").containsKey("c");
  }

  @Test
  @Tag("slow")
  void aNodeWithMoreServicesThanAPlanHoldsStillLeavesByIt() {
    Node leaver = startFullNode(resource("a"));

    leaver.tell(new Input.LeaveRequested("a deployment"));
    cluster.pass(Duration.ofSeconds(1));

    assertThat(writersOfOrders()).startsWith("n2", "n1");
    assertThat(leaver.active).isEmpty();
    assertThat(cluster.node("n1").active).hasSize(1100);
  }

  @Test
  @Tag("slow")
  void aStopThatFailsInALeaveHoldsUpNoOtherService() {
    Node leaver = startFullNode(resource("a").stop(Duration.ofSeconds(1), OnFail.BLOCK));
    leaver.service = call -> call.resource().equals("a") ? "it is stuck" : null;

    leaver.tell(new Input.LeaveRequested("a deployment"));
    cluster.pass(Duration.ofMillis(500));

    assertThat(cluster.node("n1").active).hasSize(1099).doesNotContainKey("a");
  }

  @Test
  @Tag("slow")
  void aLongStopInALeaveHoldsUpNoOtherService() {
    Node leaver = startFullNode(resource("a").longStop().stopTimeout(Duration.ofMinutes(1)));
    leaver.holdsOperations = true;

    leaver.tell(new Input.LeaveRequested("a deployment"));
    for (int round = 0; round < 500; round++) {
      cluster.pass(Duration.ofMillis(1));
      for (var call : List.copyOf(leaver.held)) {
        if (!call.resource().equals("a")) {
          leaver.held.remove(call);
          leaver.finish(call);
        }
      }
    }

    assertThat(cluster.node("n1").active).hasSize(1099).doesNotContainKey("a");
  }

  /** Returns n2, which runs this service and 1,099 others. */
  private Node startFullNode(Resource.Builder first) {
    ResourceDefinition[] many =
        IntStream.range(0, 1100)
            .mapToObj(
                i -> (i == 0 ? first : resource("r" + i)).prefers("n2", 100).build().definition())
            .toArray(ResourceDefinition[]::new);
    cluster.add("n1", many).connect();
    cluster.add("n2", many).connect();
    cluster.pass(UNTIL_PLANNED);
    assertThat(cluster.node("n2").active).hasSize(many.length);
    cluster.writes.clear();
    return cluster.node("n2");
  }
}
