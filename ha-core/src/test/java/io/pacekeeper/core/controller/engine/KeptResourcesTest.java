package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.node.ImportedHost;
import io.pacekeeper.core.status.ServiceTimeline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In maintenance, the resources of agents outlast their node. All begin on n1. */
@Tag("slow")
class KeptResourcesTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent")).stickiness(100);
  }

  private void start(Resource.Builder... resources) {
    hosts.declare(resources);
    hosts.start("n1");
    hosts.ticket("site", TicketStatus.GRANTED);
    hosts.start("n2");
    hosts.calls.clear();
  }

  private void set(String property, String value) {
    hosts.configure(config -> DeclaredProperties.set(config, property, value));
  }

  private void override(String id, String name, String value) {
    hosts.configure(
        config -> GroupSettings.of(config).withOverrides(List.of(id), Map.of(name, value)));
  }

  private void maintenance(String of, boolean on) {
    switch (of) {
      case "cluster" -> set("maintenance-mode", "" + on);
      case "node" ->
          hosts.cluster.write(
              DocumentKey.node("n1"), new NodeDocument(false, on, new TreeMap<>(), null));
      case "unmanaged" -> override("db", "is-managed", "" + !on);
      default -> hosts.override("db", "maintenance", "" + on);
    }
    hosts.pass(1);
  }

  private void takePart(boolean enabled) {
    hosts.configure(config ->
        config.withParticipation(new TreeMap<>(Map.of("n1", new Participation(enabled, null)))));
  }

  private void endLease() {
    hosts.cluster.write(DocumentKey.lease("n1"), hosts.cluster.lease("n1").with(State.ENDING));
  }

  private void assertUntouchedAndKnown() {
    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.state("db", "n1").phase()).isEqualTo(Phase.STARTED);
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.HELD);
  }

  @ParameterizedTest
  @CsvSource({"cluster", "node", "resource", "unmanaged"})
  void aRestartOfTheNodeStopsNeitherAResourceNorWhatItNeeds(String of) {
    start(agent("disk"), agent("files").after("disk").group("all", 0), agent("db").group("all", 1));
    maintenance(of, true);

    hosts.leave("n1");
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.RELEASED);
    hosts.start("n1");
    maintenance(of, false);

    assertUntouchedAndKnown();
    assertThat(hosts.punished()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aRestartOfTheNodeStopsNoInstanceOfAClone(boolean unique) {
    start(agent("db").cloned(clone -> clone.globallyUnique(unique).max(2)));
    maintenance("node", true);

    hosts.leave("n1");
    maintenance("node", false);
    hosts.start("n1");

    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.running).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"unmanaged,db", "cluster,db", "node,disk"})
  void aRestartOfTheNodeDoesNotStopWhatItIsNoLongerToProbe(String of, String excluded) {
    start(agent("disk"), agent("db").after("disk"));
    maintenance(of, true);
    override(
        excluded,
        "constraint.l",
        "location score=-INFINITY resource-discovery=never rule #uname eq n1");
    hosts.pass(1);

    hosts.leave("n1");
    assertThat(hosts.calls).as("the calls at the leave").isEmpty();
    hosts.start("n1");
    assertUntouchedAndKnown();

    maintenance(of, false);
    assertThat(hosts.running).contains(excluded + "@n2").doesNotContain(excluded + "@n1");
  }

  @Test
  void whatIsNotInMaintenanceMovesOrStops() {
    start(agent("db").group("all", 0), agent("address").group("all", 1), agent("other"));
    maintenance("resource", true);

    hosts.leave("n1");

    assertThat(hosts.running).containsExactly("db@n1", "other@n2");
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.RELEASED);
  }

  @Test
  void aJavaServiceStopsEvenIfAKeptResourceNeedsIt() {
    start(
        Resource.of(
            "java",
            () -> {
              throw new AssertionError("no code runs here");
            }),
        agent("db").after("java"));
    maintenance("resource", true);

    hosts.leave("n1");

    assertThat(hosts.running).contains("db@n1").doesNotContain("java@n1");
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.RELEASED);
  }

  @Test
  void afterTheMaintenanceItStartsElsewhereOnlyWithAProof() {
    start(agent("db"));
    maintenance("cluster", true);
    hosts.leave("n1");

    maintenance("cluster", false);
    hosts.pass(20);

    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.punished()).isEmpty();
    assertThat(hosts.warnings()).anyMatch(line -> line.contains("host of n1 may still run db"));
    assertThat(new ServiceTimeline(hosts.view()).of("db"))
        .last()
        .matches(span -> span.node() != null, "no outage");

    hosts.cluster.write(DocumentKey.lease("n1"), hosts.cluster.lease("n1").dead(Host.OFF));
    hosts.pass(1);
    assertThat(hosts.calls).containsExactly("start db@n2");
  }

  @ParameterizedTest
  @CsvSource({"true,stop", "false,stop", "false,ignore"})
  void thatAlsoHoldsForWhatRequiresNoFencing(boolean leaves, String policy) {
    start(
        agent("disk").requires(Requires.NOTHING),
        agent("db").after("disk").requires(Requires.QUORUM));
    set("no-quorum-policy", policy);
    maintenance("resource", true);
    if (leaves) {
      hosts.leave("n1");
    } else {
      hosts.cluster.node("n1").disconnect();
    }
    hosts.pass(20);

    maintenance("resource", false);

    assertThat(hosts.calls).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"cluster,false", "cluster,true", "resource,false", "resource,true"})
  void allNodesCanRestartTogether(String of, String lock) {
    start(agent("disk").cloned(clone -> {}), agent("db").after("disk"));
    set("shutdown-lock", lock);
    maintenance(of, true);

    hosts.cluster.node("n2").tell(new Input.LeaveRequested("the test asks for it"));
    hosts.leave("n1");
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.RELEASED);
    assertThat(hosts.cluster.lease("n2").state()).isEqualTo(State.RELEASED);
    hosts.start("n2");
    maintenance(of, false);
    hosts.start("n1");

    assertThat(hosts.calls).allMatch(call -> call.endsWith("disk@n2"));
    assertThat(hosts.running).containsExactly("db@n1", "disk@n1", "disk@n2");
  }

  @Test
  void whoeverReadsTheReleaseBeforeTheLastReportCountsItAsActive() {
    start(agent("db"));
    maintenance("node", true);
    DocumentKey report = DocumentKey.report("n1");
    ReportDocument earlier = hosts.cluster.read(report, ReportDocument.class);
    hosts.leave("n1");

    hosts.cluster.write(report, earlier);
    hosts.pass(1);

    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void noOtherInstanceIsPromotedMeanwhile() {
    start(agent("db").promotable(clone -> {}));
    assertThat(hosts.state("db", "n1").isPossiblyPromoted()).isTrue();
    maintenance("node", true);

    hosts.leave("n1");
    maintenance("node", false);

    assertThat(hosts.state("db", "n2").isPossiblyPromoted()).isFalse();
  }

  @Test
  void anAgentThatIsUninstalledMeanwhileProvesNothing() {
    start(agent("db"));
    maintenance("node", true);
    hosts.leave("n1");

    hosts.troubles.put("db@n1", Trouble.MISSING);
    hosts.start("n1");
    maintenance("node", false);

    assertThat(hosts.calls).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"stop", "suicide", "demote", "ignore"})
  void anOutageOfTheStoreNeitherStopsNorDemotesIt(String policy) {
    start(agent("db").promotable(clone -> {}));
    set("no-quorum-policy", policy);
    maintenance("cluster", true);

    hosts.cluster.nodes.values().forEach(TinyCluster.Node::disconnect);
    hosts.pass(20);
    hosts.cluster.nodes.values().forEach(TinyCluster.Node::connect);
    hosts.pass(3);

    assertUntouchedAndKnown();
    assertThat(hosts.state("db", "n1").isPossiblyPromoted()).isTrue();
    assertThat(hosts.punished()).isEmpty();
  }

  @Test
  void aNodeThatIsCutOffIsFencedOnlyAfterTheMaintenanceOfTheCluster() {
    start(agent("db"));
    maintenance("cluster", true);
    hosts.cluster.node("n1").disconnect();
    hosts.pass(20);
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.REVOKED);
    assertThat(hosts.punished()).isEmpty();

    maintenance("cluster", false);
    assertThat(hosts.punished()).containsExactly("n1");
    hosts.cluster.node("n1").connect();
    hosts.pass(3);

    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.cluster.node("n1").halted).isNull();
  }

  @Test
  void aNodeThatWaitsToBeFencedDoesNotSayThatAllHasStopped() {
    start(agent("db"));
    maintenance("node", true);
    FencingDocument.Request request =
        new FencingDocument.Request(
            hosts.cluster.lease("n1").incarnation(),
            FencingDocument.Scope.HOST,
            FencingAction.OFF,
            "a test",
            "ann",
            Instant.EPOCH,
            0);

    hosts.cluster.write(DocumentKey.fencing("n1"), FencingDocument.EMPTY.requesting(request));
    hosts.pass(20);

    assertThat(hosts.running).containsExactly("db@n1");
  }

  @Test
  void aNodeThatLosesItsLeaseTakesItOverAgain() {
    start(agent("db"));
    maintenance("node", true);

    endLease();
    hosts.pass(3);

    assertUntouchedAndKnown();
  }

  @Test
  void aRevokedTicketDoesNotKeepANodeInMaintenanceFromJoiningAgain() {
    start(agent("db").ticket("site", LossPolicy.FENCE));
    maintenance("cluster", true);
    hosts.ticket("site", TicketStatus.REVOKED);

    takePart(false);
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.RELEASED);
    takePart(true);

    assertUntouchedAndKnown();
  }

  @Test
  void aRevokedTicketStopsWhatIsOnlyNeeded() {
    start(agent("disk").ticket("site", LossPolicy.FENCE), agent("db").after("disk"));
    maintenance("resource", true);

    hosts.ticket("site", TicketStatus.REVOKED);
    hosts.pass(3);

    assertThat(hosts.running).containsExactly("db@n1");
  }

  @Test
  void aLeavingNodeWaitsForAProbeThatIsUnderWay() {
    start(agent("db"));
    maintenance("node", true);
    hosts.leave("n1");
    hosts.troubles.put("db@n1", Trouble.SLOW);
    hosts.start("n1");

    hosts.leave("n1");
    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.HELD);
    hosts.troubles.clear();
    hosts.pass(1);

    assertThat(hosts.cluster.lease("n1").state()).isEqualTo(State.RELEASED);
    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void whatRunsWithFormerParametersRestartsOnlyAfterTheMaintenance() {
    start(agent("db"));
    maintenance("cluster", true);
    hosts.leave("n1");

    hosts.outdated.add("db@n1");
    hosts.start("n1");
    assertUntouchedAndKnown();

    maintenance("cluster", false);
    assertThat(hosts.calls).containsExactly("stop db@n1", "start db@n1");
  }

  /** Only n1 has a node, and Pacemaker has left db running on n2. */
  private void importWithoutSecondNode(boolean startupFencing) {
    hosts.declare(agent("db"));
    ConfigDocument config =
        DeclaredProperties.set(
            DeclaredProperties.set(ConfigDocument.EMPTY, "maintenance-mode", "true"),
            "startup-fencing",
            "" + startupFencing);
    Application made =
        new Application(1, new TreeMap<>(Map.of("db", agent("db").build().definition())));
    hosts.cluster.write(
        DocumentKey.CONFIG,
        config.withApplications(new TreeMap<>(Map.of(ConfigDocument.ADMINISTRATOR, made))));
    hosts.cluster.write(DocumentKey.node("n2"), NodeDocument.EMPTY);
    hosts.cluster.write(DocumentKey.lease("n2"), ImportedHost.lease(config, Instant.EPOCH));
    hosts.running.add("db@n2");
    hosts.start("n1");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void anImportedResourceWaitsForAHostThatWasNeverProbed(boolean startupFencing) {
    importWithoutSecondNode(startupFencing);
    assertThat(hosts.punished()).isEmpty();
    assertThat(hosts.warnings()).anyMatch(line -> line.contains("host of n2 may still run db"));

    maintenance("cluster", false);
    hosts.pass(40);
    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.punished().contains("n2")).isEqualTo(startupFencing);

    hosts.cluster.write(DocumentKey.lease("n2"), hosts.cluster.lease("n2").dead(Host.OFF));
    hosts.pass(1);
    assertThat(hosts.calls).containsExactly("start db@n1");
  }

  @Test
  void theFirstNodeOfAnImportedHostTakesOverWhatRunsThere() {
    importWithoutSecondNode(true);
    hosts.start("n2");
    maintenance("cluster", false);

    assertThat(hosts.state("db", "n2").phase()).isEqualTo(Phase.STARTED);
    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.punished()).isEmpty();
  }

  @Test
  void theStatusDoesNotCallStoppedWhatWasLeftRunning() {
    start(agent("db").promotable(clone -> {}), agent("address"));
    maintenance("cluster", true);
    hosts.leave("n1");

    assertThat(hosts.view().status().toText())
        .contains(
            "Health: degraded",
            "address is not known to be active: start its node again",
            "db is not known to be promoted",
            "Unpromoted n2, UNKNOWN n1")
        .doesNotContain("end the maintenance");

    maintenance("cluster", false);
    assertThat(hosts.view().status().toText())
        .contains("Health: failed (address is not known to be active");
  }

  @ParameterizedTest
  @CsvSource({"1,false", "2,false", "1,true", "2,true"})
  void aKeptInstanceCountsTowardsTheMaximumOfItsClone(int max, boolean group) {
    Resource.Builder db = agent("db").cloned(clone -> clone.max(max));
    Resource.Builder proxy = agent("proxy").cloned(clone -> clone.max(max));
    start(group ? db.group("all", 0) : db, group ? proxy.group("all", 1) : proxy.after("db"));
    hosts.start("n3");
    maintenance("cluster", true);
    hosts.leave("n1");
    maintenance("cluster", false);
    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.explain("db").toText())
        .contains("may still run on n1, which counts")
        .doesNotContain("raise clone-max");

    hosts.cluster.write(DocumentKey.lease("n1"), hosts.cluster.lease("n1").dead(Host.OFF));
    hosts.pass(2);
    assertThat(hosts.running).filteredOn(place -> !place.endsWith("n1")).hasSize(2 * max);
  }

  @Test
  void whatOnlyALaterMemberNeedsIsNotKept() {
    start(
        agent("db").group("shop", 1), agent("web").group("shop", 2).after("cache"), agent("cache"));
    maintenance("unmanaged", true);
    endLease();
    hosts.pass(5);
    assertThat(hosts.calls).contains("stop cache@n1").doesNotContain("stop db@n1");
  }
}
