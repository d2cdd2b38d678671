package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.promise.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a node may do while its witnesses keep its lease. */
@Tag("slow")
class OutageOnPromisesTest {
  private final TinyPeers peers = new TinyPeers(5);
  private final Map<String, Long> before = peers.running();

  @Test
  void anOutageStopsNothingThoughAllSessionsExpireAndTheNodesReturnOneByOne() {
    peers.storeGoesAway();
    peers.pass(100);
    peers.cluster.nodes.values().forEach(TinyCluster.Node::expireSession);
    for (String node : List.of("n4", "n2", "n1", "n5", "n3")) {
      peers.node(node).beginSession();
      peers.pass(4);
    }

    assertThat(peers.running()).hasSize(5).isEqualTo(before);
    assertThat(peers.status().problems()).isEmpty();
  }

  @Test
  void theNodeSaysOnceUntilWhenItRunsAndStopsThen() {
    peers.storeGoesAway();
    peers.pass(118);

    assertThat(peers.running()).isEqualTo(before);
    assertThat(peers.log("n5"))
        .filteredOn(line -> line.contains("promises"))
        .singleElement()
        .asString()
        .contains("runs on the promises of n1, n2, n3 until 2026-01-01T00:02:03Z");

    peers.pass(1);

    assertThat(peers.running()).isEmpty();
    assertThat(peers.log("n5")).anyMatch(line -> line.endsWith("its outage limit is reached"));
    assertThat(peers.cluster.nodes.values()).allMatch(node -> node.halted == null);
    assertThat(peers.node("n5").known.knowledge().peers().stopsAtNanos()).isNull();
  }

  @Test
  void monitorsGoOnButAFailedOneWaitsForTheStore() {
    List<Operation> calls = new ArrayList<>();
    peers.storeGoesAway();
    peers.pass(10);
    TinyCluster.Node node = peers.node("n4");
    node.service =
        call -> {
          calls.add(call.operation());
          return calls.size() == 3 ? "broken" : null;
        };
    peers.pass(10);

    assertThat(calls).hasSizeGreaterThanOrEqualTo(3).containsOnly(Operation.MONITOR);
    assertThat(node.watchdog.beginUntilNanos())
        .as("the last moment for a start")
        .isLessThan(peers.cluster.nanos);

    peers.cluster.nodes.values().forEach(TinyCluster.Node::connect);
    peers.pass(5);

    assertThat(calls).contains(Operation.STOP);
    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void servicesCanStillBeLocated() {
    peers.storeGoesAway();
    peers.pass(30);

    assertThat(peers.node("n5").directory.untilNanos()).isGreaterThan(peers.cluster.nanos);
  }

  @Test
  void theLossOfANodeThatIsNoWitnessStopsNothingElse() {
    peers.storeGoesAway();
    peers.node("n5").kill();
    peers.pass(30);

    assertThat(peers.running()).hasSize(4);
  }

  @Test
  void theLossOfAWitnessStopsAllUntilOneLeaseAfterTheStoreIsBack() {
    peers.storeGoesAway();
    peers.node("n1").kill();
    peers.pass(10);

    assertThat(peers.running()).isEmpty();
    assertThat(peers.log("n5")).anyMatch(line -> line.endsWith("it gets no promise from n1"));

    peers.cluster.nodes.values().forEach(TinyCluster.Node::connect);
    peers.pass(3.5);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void aNodeWithoutAValidLeaseNeitherAsksNorAnswers() {
    peers.storeGoesAway();
    peers.passes = (from, to) -> false;
    peers.pass(3.1);
    String n1 = peers.cluster.lease("n1").incarnation();
    List<PeerMessage> late = List.copyOf(peers.sent);
    long killAt = peers.node("n1").watchdog.killAtNanos();
    peers.sent.clear();

    late.forEach(ask ->
        peers.node("n1").tell(new Input.FromPeer(ask.from().equals(n1) ? ask.answer() : ask)));
    peers.pass(1);

    assertThat(peers.node("n1").watchdog.killAtNanos())
        .as("no promise revives the right")
        .isEqualTo(killAt);
    assertThat(peers.sent).isEmpty();
  }

  @Test
  void aNodeWhoseThreadsHangGetsNoPromises() {
    peers.storeGoesAway();
    peers.pass(10);
    peers.node("n5").threadsAnswer = false;
    peers.pass(3);

    assertThat(peers.node("n5").active).isEmpty();
  }

  @Test
  void anOutageDoesNotCountAsTimeInWhichANodeFailedToAnswerItsOrders() {
    peers.configure(config -> DeclaredProperties.set(config, "cluster-delay", "5s"));
    List.of("n2", "n3", "n4")
        .forEach(node ->
            peers.node(node).fate =
                write ->
                    TinyStore.keys(write).contains(DocumentKey.report(node))
                        ? Fate.LOST
                        : Fate.DONE);
    peers.configure(config -> DeclaredProperties.set(config, "stop-all-resources", "true"));
    peers.storeGoesAway();
    peers.pass(100);

    peers.node("n1").connect();
    peers.pass(2);

    assertThat(peers.cluster.lease("n2").state()).isEqualTo(LeaseDocument.State.HELD);
  }

  @ParameterizedTest
  @EnumSource(names = {"DONE_UNHEARD", "DONE_LATE", "LOST"})
  void aChangeOfWitnessesWithoutAClearAnswerCostsNoLease(Fate fate) {
    List<Fate> once = new ArrayList<>(List.of(fate));
    peers.node("n5").fate =
        write ->
            write.steps().get(0) instanceof Transaction.Set set
                    && set.document() instanceof LeaseDocument lease
                    && !lease.equals(peers.cluster.lease("n5"))
                    && !once.isEmpty()
                ? once.remove(0)
                : Fate.DONE;

    peers.passes = (from, to) -> !(from.equals("n5") && to.equals("n3"));
    peers.pass(6);

    assertThat(once).isEmpty();
    assertThat(peers.witnesses("n5")).containsExactly("n1", "n2", "n4");
    assertThat(peers.running()).isEqualTo(before);
  }

  @Test
  void aNodeWithWitnessesOutlastsAnOutageThoughTwoOthersDoNotReachEachOther() {
    peers.passes = (from, to) -> !Set.of(from, to).equals(Set.of("n1", "n2"));
    peers.pass(10);
    assertThat(peers.witnesses("n5")).hasSize(3);

    peers.storeGoesAway();
    peers.pass(20);

    assertThat(peers.node("n5").active).isNotEmpty();
  }

  @Test
  void aNodeThatLeavesDuringAnOutageDoesNotWaitForOrders() {
    peers.storeGoesAway();
    peers.pass(30);
    peers.node("n5").tell(new Input.LeaveRequested("it is closed"));
    peers.pass(20);

    assertThat(peers.node("n5").active).isEmpty();
  }
}
