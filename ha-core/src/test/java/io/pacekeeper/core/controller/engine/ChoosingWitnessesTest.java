package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.admin.ConfigChecks;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Witnesses;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ChoosingWitnessesTest {
  @Test
  void theWitnessesAreTheDcAndTheTwoOldestMembers() {
    TinyPeers peers = new TinyPeers(5);

    assertThat(peers.witnesses("n1")).containsExactly("n2", "n3");
    assertThat(peers.witnesses("n5")).containsExactly("n1", "n2", "n3");
    assertThat(peers.status().toText()).contains("witnessed by n1 n2 n3");
  }

  @Test
  void theLossOfAZoneLeavesAWitness() {
    TinyPeers peers = new TinyPeers(8);
    peers.cluster.nodes.forEach((name, node) ->
        node.tell(new Input.AttributeSet("zone", name.equals("n8") ? "west" : "east")));
    peers.pass(4);

    assertThat(peers.witnesses("n5")).containsExactly("n1", "n2", "n8");

    IntStream.rangeClosed(1, 7).forEach(i -> peers.node("n" + i).kill());
    peers.pass(3.5);

    assertThat(peers.running()).hasSize(8);
  }

  @Test
  void aNodeThatDoesNotReachTheDcListsNobodyAndTheStatusSaysWhy() {
    TinyPeers peers = new TinyPeers(4);
    peers.passes = (from, to) -> !(from.equals("n1") && to.equals("n4"));
    peers.pass(3);

    assertThat(peers.witnesses("n4")).isEmpty();
    assertThat(peers.status().toText())
        .contains("NO witnesses", "n4 gets no answer from n1 at n1:7400");

    peers.passes = (from, to) -> true;
    peers.pass(1);

    assertThat(peers.witnesses("n4")).hasSize(3);
    assertThat(peers.status().warnings()).isEmpty();
  }

  @Test
  void aWitnessThatLeavesIsReplacedWithinHalfALease() {
    TinyPeers peers = new TinyPeers(5);
    peers.node("n1").tell(new Input.LeaveRequested("a deployment"));
    peers.pass(1.5);

    assertThat(peers.witnesses("n5")).containsExactly("n2", "n3", "n4");
  }

  @Test
  void maxLeaseCannotBeLoweredBelowTheLimit() {
    TinyPeers peers = new TinyPeers(2);
    ConfigDocument lower = DeclaredProperties.set(peers.config(), "max-lease", "1min");

    assertThatThrownBy(() -> ConfigChecks.options(List.copyOf(peers.cluster.store.values()), lower))
        .hasMessageContaining("shorter than the outage limit of n1 (2min)");
  }

  @Test
  void aNodeWithoutAPortSendsNothingAndIsNoWitness() {
    TinyPeers peers = new TinyPeers(2);
    peers.join("n3", JoinOptions.DEFAULTS, false);
    peers.pass(5);
    String plain = peers.cluster.lease("n3").incarnation();

    assertThat(peers.sent)
        .isNotEmpty()
        .noneMatch(one -> one.from().equals(plain) || one.to().equals(plain));
    assertThat(peers.cluster.lease("n3").witnesses()).isEqualTo(Witnesses.NONE);
  }

  @Test
  void ifNobodyReachesTheDcOnlyTheDcIsBlamed() {
    TinyPeers peers = new TinyPeers(3);
    peers.passes = (from, to) -> !to.equals("n1");
    peers.pass(10);

    assertThat(peers.cluster.lease("n2").witnesses().unreached()).containsExactly("n1");
    assertThat(peers.log("n2"))
        .filteredOn(line -> line.contains("no answer"))
        .singleElement()
        .asString()
        .endsWith("from n1");
  }

  @Test
  void aPodOnAnotherMachineComesBeforeOlderOnes() {
    TinyPeers peers = new TinyPeers(0);
    peers.cluster.machines = name -> new Machine("", name.equals("n4") ? "other" : "one", name);
    IntStream.rangeClosed(1, 4).forEach(i -> peers.join("n" + i));
    peers.pass(4);

    assertThat(peers.witnesses("n1")).containsExactly("n2", "n4");
  }

  @Test
  void nobodyIsListedWhileTheOtherZoneDoesNotAnswer() {
    TinyPeers peers = inTwoZones();
    peers.passes = (from, to) -> zone(from).equals(zone(to));
    peers.pass(6);

    assertThat(peers.cluster.nodes.keySet()).allMatch(node -> peers.witnesses(node).isEmpty());

    peers.lose("n1", "n2", "n3");
    peers.pass(4);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void itIsEnoughThatTheDcReachesTheOtherZoneAgain() {
    TinyPeers peers = inTwoZones();
    peers.passes = (from, to) -> zone(from).equals(zone(to));
    peers.pass(6);
    peers.passes = peers.passes.or((from, to) -> from.equals("n1") || to.equals("n1"));
    peers.pass(6);

    assertThat(peers.cluster.nodes.keySet()).noneMatch(node -> peers.witnesses(node).isEmpty());
  }

  @Test
  void peersFollowANewAddress() {
    TinyPeers peers = new TinyPeers(2);
    List<Effect.OfPeers> effects = new ArrayList<>();
    peers.node("n1").port = peers.node("n1").port.andThen(effects::add);

    peers
        .node("n2")
        .tell(new Input.PeerPortOpened(new PeerEndpoint("new:7400", "key", TinyPeers.LIMIT)));
    peers.pass(1);

    assertThat(effects)
        .filteredOn(Effect.UsePeers.class::isInstance)
        .singleElement()
        .asString()
        .contains("new:7400");
  }

  private static TinyPeers inTwoZones() {
    TinyPeers peers = new TinyPeers(5);
    peers.cluster.nodes.forEach(
        (name, node) -> node.tell(new Input.AttributeSet("zone", zone(name))));
    return peers;
  }

  private static String zone(String node) {
    return node.compareTo("n4") < 0 ? "east" : "west";
  }
}
