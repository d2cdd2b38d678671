package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The outage limit and its margin, 132 s, are waited for only once, and only without a proof. */
@Tag("slow")
class LostWitnessesTest {
  private static final String[] ALL = {"n1", "n2", "n3", "n4", "n5"};

  private final TinyPeers peers = new TinyPeers(5);

  @Test
  void aShortOutageDoesNotBeginTheWaitAgain() {
    peers.lose("n1", "n2", "n3");
    peers.pass(120);
    peers.storeGoesAway();
    peers.pass(4);
    peers.node("n4").connect();
    peers.pass(7);

    assertThat(peers.cluster.term().node()).isEqualTo("n1");

    peers.pass(8);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void aNewJvmWaitsForItsNameAndForTheDcAtTheSameTime() {
    peers.lose("n1", "n2", "n3", "n4", "n5");
    peers.join("n5");
    peers.pass(140);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void nodesThatAreKilledWhileTheyAllLeaveCostTwoLeases() {
    peers.leaveSlowly(ALL);
    peers.lose(ALL);
    peers.join("n6");
    peers.pass(7);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void aLeavingNodeKeepsItsWitnessesIfOneOfThemStays() {
    peers.leaveSlowly("n1", "n2");

    assertThat(peers.witnesses("n1")).containsExactly("n2", "n3");
  }

  @Test
  void onlyACompletedStopThatTheStoreHasMissedLeavesAProof() {
    peers.node("n5").tell(new Input.LeaveRequested("a deployment"));
    peers.pass(2);
    peers.storeGoesAway();
    peers.leaveSlowly("n4");
    peers.pass(5);
    TinyCluster.Node slow = peers.node("n4");

    assertThat(peers.node("n5").controller.hasStoppedUnheard()).as("released").isFalse();
    assertThat(slow.controller.hasStoppedUnheard()).as("still stopping").isFalse();

    slow.holdsOperations = false;
    slow.held.forEach(slow::finish);
    peers.pass(35);

    assertThat(slow.active).isEmpty();
    assertThat(slow.controller.hasStoppedUnheard()).isTrue();
  }

  @Test
  void theProofOfAnEndCountsForANodeThatHadJoinedAgain() {
    String process = peers.node("n2").controller.process();
    peers.cluster.write(
        DocumentKey.lease("n2"), peers.cluster.lease("n2").with(LeaseDocument.State.ENDING));
    peers.lose("n3", "n4", "n5");
    peers.pass(6);
    assertThat(peers.cluster.lease("n2").incarnation()).isNotEqualTo(process);
    peers.lose("n1", "n2");

    TinyCluster.Node next = peers.join("n2");
    next.tell(new Input.ProcessesEnded(Set.of("another process")));
    peers.pass(8);

    assertThat(peers.running()).isEmpty();

    next.tell(new Input.ProcessesEnded(Set.of(process)));
    peers.pass(4);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void aCopyOfAMachineLeavesItsLeaseToAWitnessThatHasTheStore() {
    Map<String, Long> before = peers.running();
    String holder = peers.cluster.lease("n1").incarnation();
    peers.cutOff("n1");
    peers.cluster.nodes.put("the original", peers.cluster.nodes.remove("n1"));
    peers.reboot();
    peers.join("n1");
    peers.pass(10);

    assertThat(peers.cluster.lease("n1").incarnation()).isEqualTo(holder);
    assertThat(peers.running()).isEqualTo(before);
  }

  @Test
  void aRebootCountsOnceTheWitnessesAreSilent() {
    peers.lose("n1");
    peers.reboot();
    peers.join("n1");
    peers.pass(0.5);
    peers.lose("n2", "n3", "n4", "n5");
    peers.pass(8);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void afterAPowerCutTheHostsRecogniseTheirOwnLeases() {
    peers.lose(ALL);
    peers.reboot();
    Stream.of(ALL).forEach(peers::join);
    peers.pass(6);

    assertThat(peers.running()).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, n1, first boot of n1",
    "n1, other, other boot",
    "n1, '', other boot",
    "clone, n1, other boot"
  })
  void nothingButARebootUnderTheSameNameEndsPromises(String name, String hardware, String boot) {
    Map<String, Long> before = peers.running();
    peers.cutOff(ALL);
    peers.cluster.nodes.put("the first n1", peers.cluster.nodes.remove("n1"));
    peers.cluster.machines = any -> new Machine(hardware, boot, "net");
    peers.join(name);
    peers.pass(15);

    assertThat(peers.running()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"n1, 4.5", "n6, 1"})
  void aWitnessThatListedNobodyIsRevokedFirst(String next, double rest) {
    peers.lose("n1", "n4", "n5");
    peers.pass(2.6);
    peers.lose("n2", "n3");
    peers.join(next);
    peers.pass(6.5);

    assertThat(peers.cluster.lease("n2").state()).isEqualTo(LeaseDocument.State.REVOKED);
    assertThat(peers.running()).as("while its last promises count").isEmpty();

    peers.pass(rest);

    assertThat(peers.running()).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5", "n6"})
  void theTimeThatWasWaitedOutlivesAJvm(String name) {
    peers.lose(ALL);
    for (int restart = 0; restart < 3; restart++) {
      peers.join(name);
      peers.pass(43);
      assertThat(peers.running()).isEmpty();
      peers.lose(name);
    }
    peers.join(name);
    peers.pass(25);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void theTimeThatWasWaitedBeforeARenewalCountsForNothing() {
    Map<String, Long> before = peers.running();
    for (int outage = 0; outage < 2; outage++) {
      Stream.of("n1", "n2", "n3").map(peers::node).forEach(TinyCluster.Node::disconnect);
      peers.pass(80);
      Stream.of("n1", "n2", "n3").map(peers::node).forEach(TinyCluster.Node::connect);
      peers.pass(2);
    }

    assertThat(peers.running()).isEqualTo(before);
  }
}
