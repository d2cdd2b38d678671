package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.node.OpenActivations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may end a lease that lists witnesses, and when. The witnesses are n1, n2 and n3. */
@Tag("slow")
class RevocationWithWitnessesTest {
  private static final List<String> WITNESSES = List.of("n1", "n2", "n3");

  private final TinyPeers peers = new TinyPeers(5);
  private final Map<String, Long> before = peers.running();

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n5"})
  void aLostHostCostsTheLeaseAndItsMargin(String lost) {
    peers.node(lost).kill();
    peers.pass(3.35);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void oneWitnessThatSurvivesIsEnough() {
    peers.lose("n1", "n2", "n5");
    peers.pass(3.5);

    assertThat(peers.running()).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5"})
  void aNodeThatAloneHasNoStoreKeepsItsServicesForTwentySeconds(String alone) {
    peers.node(alone).disconnect();
    peers.pass(20);

    assertThat(peers.running()).isEqualTo(before);

    peers.pass(7);

    assertThat(peers.node(alone).active).isEmpty();
    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void strangersWaitForTheLimitWhileTheWitnessesRunWithoutTheStore() {
    WITNESSES.forEach(this::cutOff);
    peers.pass(115);

    assertThat(peers.running()).isEqualTo(before);
    assertThat(peers.status().warnings())
        .anyMatch(text -> text.startsWith("n1 is lost with its witnesses (n2, n3)"));
    assertThat(peers.log("n4")).filteredOn(line -> line.endsWith("pk fence confirm n1")).hasSize(1);

    peers.pass(18);

    assertThat(peers.running()).hasSize(5);
    assertThat(WITNESSES).allMatch(node -> peers.node(node).active.isEmpty());
  }

  @Test
  void theConfirmedDeathOfOneWitnessCutsTheWaitToOneLease() {
    WITNESSES.forEach(this::cutOff);
    peers.pass(30);

    peers.node("n3").kill();
    confirm("n3");
    peers.pass(3.2);

    assertThat(peers.cluster.lease("n1").state()).isEqualTo(LeaseDocument.State.HELD);

    peers.pass(4);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void aJvmThatTakesOverANameWaitsLikeAStranger() {
    peers.lose("n1", "n2", "n3", "n4", "n5");
    peers.join("n5");
    peers.pass(60);

    assertThat(peers.log("n5"))
        .anyMatch(line -> line.contains("may run on the promises of n1, n2, n3"))
        .noneMatch(line -> line.contains("joined"));

    confirm("n2");
    peers.pass(15);

    assertThat(peers.running()).hasSize(5);
  }

  @Test
  void theStateEndingShortensNoWait() {
    cutOff("n5");
    peers.cluster.write(
        DocumentKey.lease("n5"), peers.cluster.lease("n5").with(LeaseDocument.State.ENDING));
    peers.pass(15);

    assertThat(peers.running()).isEqualTo(before);
  }

  @Test
  void aNewJvmWaitsForTheLimitIfALeaseIsDamaged() {
    peers.cluster.nodes.keySet().forEach(this::cutOff);
    peers.cluster.corrupt(DocumentKey.lease("n1"));
    peers.join("n6");
    peers.pass(115);

    assertThat(peers.cluster.term().node()).isEqualTo("n1");
    assertThat(peers.running()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5"})
  void aDeviceIsCalledWhenThePromisesHaveEndedThoughTheSessionLives(String lost) {
    useDevice();
    peers.node(lost).kill();
    peers.pass(3.35);

    assertThat(peers.node(peers.cluster.term().node()).fences).hasSize(1);
  }

  @Test
  void noDeviceIsCalledForANodeThatRunsOnPromises() {
    useDevice();
    cutOff("n5");
    peers.pass(20);

    assertThat(peers.node("n1").fences).isEmpty();

    peers.pass(6);

    assertThat(peers.node("n1").fences).hasSize(1);
  }

  @Test
  void aNewDcCallsNoDeviceBeforeThePromisesHaveEnded() {
    useDevice();
    peers.cutOff("n5");
    peers.pass(5);
    peers.node("n1").tell(new Input.LeaveRequested("a deployment"));
    peers.pass(1);

    assertThat(peers.cluster.term().node()).isEqualTo("n2");
    assertThat(peers.node("n5").active).isNotEmpty();
    assertThat(peers.node("n2").fences).isEmpty();
  }

  private void useDevice() {
    FencingDefinition fencing =
        FencingDefinition.of(List.of(FencingDeviceDefinition.builder("ipmi").build()), List.of());
    TreeMap<String, ConfigDocument.Application> all = new TreeMap<>(peers.config().applications());
    all.put(
        ConfigDocument.ADMINISTRATOR, new ConfigDocument.Application(1, new TreeMap<>(), fencing));
    peers.configure(
        config -> DeclaredProperties.set(config.withApplications(all), "fencing", "companion"));
  }

  private void cutOff(String node) {
    peers.node(node).disconnect();
    peers.node(node).expireSession();
  }

  private void confirm(String node) {
    peers.cluster.write(
        DocumentKey.lease(node), peers.cluster.lease(node).dead(LeaseDocument.Host.OFF));
  }

  @Test
  void changesOfWitnessesDoNotProlongARunInTheHistory() {
    for (int i = 0; i < 5; i++) {
      peers.passes = (from, to) -> !(from.equals("n5") && to.equals("n3"));
      peers.pass(4);
      peers.passes = (from, to) -> true;
      peers.pass(4);
    }
    Instant lost = peers.cluster.now().wall();
    peers.lose("n5");
    peers.pass(5);
    DocumentCache cache = new DocumentCache();
    peers.cluster.store.values().forEach(cache::put);

    assertThat(
            OpenActivations.close(new ClusterDocuments(cache), "n5", true, lost.plusSeconds(5))
                .activations())
        .singleElement()
        .matches(run -> !run.until().isAfter(lost));
  }

  @Test
  void aShortLeaseDoesNotMakeADecisionLate() {
    peers.node("n1").holdsDecisions = request -> true;
    peers.configure(config -> DeclaredProperties.set(config, "stop-all-resources", "true"));
    peers.pass(7);

    assertThat(peers.log("n1")).noneMatch(line -> line.contains("cannot decide"));

    peers.pass(1);

    assertThat(peers.log("n1")).anyMatch(line -> line.contains("cannot decide"));
  }
}
