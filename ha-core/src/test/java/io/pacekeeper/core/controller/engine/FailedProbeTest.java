package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument.Host;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A probe that cannot tell, or has not answered yet, proves nothing and ends no node. */
@Tag("slow")
class FailedProbeTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent"));
  }

  private void addressFailsOnBothNodes(Trouble trouble) {
    hosts.declare(agent("address"));
    hosts.troubles.putAll(Map.of("address@n1", trouble, "address@n2", trouble));
    hosts.start("n1", "n2");
  }

  private void theDutyOfN1Ends(String how) {
    if (how.equals("removed")) {
      hosts.cluster.node("n1").tell(new Input.ResourceRemoved("daemon"));
    } else {
      hosts.declare(Resource.of("daemon", new AgentDefinition("ocf:test:Other")));
      hosts.leave("n2");
      hosts.start("n2");
    }
    hosts.pass(5);
  }

  private void aDaemonIsHiddenOnN1(Trouble trouble) {
    hosts.declare(agent("daemon"));
    hosts.running.add("daemon@n1");
    hosts.troubles.put("daemon@n1", trouble);
    hosts.start("n1", "n2");
  }

  @ParameterizedTest
  @CsvSource({"removed,DENIED", "replaced,DENIED", "removed,SLOW"})
  void aNodeThatNoLongerRunsAResourceProbesItUntilItKnows(String how, Trouble trouble) {
    aDaemonIsHiddenOnN1(trouble);

    theDutyOfN1Ends(how);
    assertThat(hosts.calls).isEmpty();

    hosts.troubles.clear();
    hosts.pass(11);
    assertThat(hosts.calls).containsExactly("stop daemon@n1", "start daemon@n2");
    assertThat(hosts.warnings()).noneMatch(line -> line.contains("blocked"));
  }

  @ParameterizedTest
  @CsvSource({"removed", "replaced"})
  void ifThatProbeCannotBeMendedTheStatusNamesAWayOut(String how) {
    aDaemonIsHiddenOnN1(Trouble.DENIED);
    theDutyOfN1Ends(how);
    assertThat(hosts.warnings())
        .anyMatch(line -> line.contains("permission denied") && line.contains("fence confirm n1"));

    hosts.leave("n1");
    assertThat(hosts.calls).isEmpty();
    hosts.running.clear();
    hosts.cluster.write(DocumentKey.lease("n1"), hosts.cluster.lease("n1").dead(Host.OFF));
    hosts.pass(1);

    assertThat(hosts.running).containsExactly("daemon@n2");
  }

  @ParameterizedTest
  @EnumSource(names = {"DENIED", "BROKEN"})
  void aDaemonFromBeforeTheJoinStartsNowhereElseAndIsTakenOverLater(Trouble trouble) {
    hosts.declare(agent("daemon").stickiness(1));
    hosts.running.add("daemon@n1");
    hosts.troubles.put("daemon@n1", trouble);
    hosts.start("n1", "n2");
    hosts.pass(30);
    assertThat(hosts.running).containsExactly("daemon@n1");

    hosts.troubles.clear();
    hosts.pass(11);

    assertThat(hosts.explain("daemon").summary()).isEqualTo("daemon is on n1 and stays there.");
    assertThat(hosts.view().status().failures()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DENIED,permission denied,0", "BROKEN,error,2"})
  void aTypingErrorBlocksTheResourceAndSaysWhy(Trouble trouble, String reason, int stops) {
    addressFailsOnBothNodes(trouble);
    hosts.pass(3);
    int writes = hosts.cluster.writesBesidesRenewals().size();
    hosts.pass(30);

    assertThat(hosts.punished()).isEmpty();
    assertThat(hosts.calls).hasSize(stops).allMatch(call -> call.startsWith("stop"));
    assertThat(hosts.cluster.writesBesidesRenewals()).hasSize(writes);
    assertThat(hosts.warnings())
        .anyMatch(
            line -> line.startsWith("address is blocked, because n1") && line.contains(reason));
    assertThat(hosts.explain("address").summary()).contains("cannot tell: " + reason);
    assertThat(hosts.explain("address").remedy()).contains("pk resource update address");
  }

  @Test
  void theResourceStartsByItselfWhenTheCauseIsGone() {
    addressFailsOnBothNodes(Trouble.DENIED);

    hosts.troubles.clear();
    hosts.pass(11);

    assertThat(hosts.running).hasSize(1);
    assertThat(hosts.view().status().failures()).isEmpty();
  }

  @Test
  void aStopThatSucceedsIsAProof() {
    hosts.declare(agent("daemon"));
    hosts.troubles.put("daemon@n1", Trouble.STALE);

    hosts.start("n1");

    assertThat(hosts.calls).containsExactly("stop daemon@n1", "start daemon@n1");
    assertThat(hosts.view().status().failures()).hasSize(1);
  }

  @Test
  void thatStopWaitsUntilTheResourceIsManaged() {
    hosts.declare(agent("daemon").managed(false));
    hosts.troubles.put("daemon@n1", Trouble.STALE);
    hosts.start("n1");
    hosts.pass(20);
    assertThat(hosts.calls).isEmpty();

    hosts.override("daemon", "is-managed", "true");
    hosts.pass(11);

    assertThat(hosts.running).containsExactly("daemon@n1");
  }

  @Test
  void thatStopTakesNothingAwayFromWhatRunsOnTheHost() {
    hosts.declare(agent("volume"), agent("database").after("volume"));
    hosts.running.add("database@n1");
    hosts.troubles.put("volume@n1", Trouble.STALE);

    hosts.start("n1");

    assertThat(hosts.calls).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"DENIED", "SLOW"})
  void theStopAfterAFailedProbeTakesNothingAwayFromWhatMayRunOnTheHost(Trouble trouble) {
    hosts.declare(agent("volume"), agent("database").after("volume"));
    hosts.troubles.putAll(Map.of("volume@n1", Trouble.STALE, "database@n1", trouble));

    hosts.start("n1");
    hosts.pass(12);

    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void twoSuchStopsKeepTheOrderOfTheirResources() {
    hosts.declare(agent("base"), agent("top").after("base"));
    hosts.troubles.putAll(Map.of("base@n1", Trouble.STALE, "top@n1", Trouble.STALE));

    hosts.start("n1");

    assertThat(hosts.calls)
        .containsExactly("stop top@n1", "stop base@n1", "start base@n1", "start top@n1");
  }

  @Test
  void whatNeedsABlockedResourceDoesNotStart() {
    hosts.declare(agent("volume"), agent("database").after("volume"), agent("other"));
    hosts.troubles.put("volume@n1", Trouble.DENIED);

    hosts.start("n1");

    assertThat(hosts.running).containsExactly("other@n1");
  }

  @ParameterizedTest
  @CsvSource({
    "group,n3,DENIED", "group,n3,BROKEN", "group,n1,DENIED", "group,n1,BROKEN",
    "colocation,n3,DENIED", "colocation,n3,BROKEN", "colocation,n1,DENIED", "colocation,n1,BROKEN",
    "colocation,n3,SLOW", "apart,n1,BROKEN"
  })
  void aBlockedNewResourceLeavesThoseAloneThatItWasAddedTo(
      String tie, String node, Trouble trouble) {
    Resource.Builder site = agent("site").prefers("n1", 5).stickiness(1);
    Resource.Builder typo = agent("typo");
    if (tie.equals("group")) {
      site.group("web", 0);
      typo.group("web", 1);
    } else {
      typo.colocate("site", tie.equals("apart") ? -Score.INFINITY : Score.INFINITY);
    }
    hosts.declare(site);
    hosts.start("n1", "n2", "n3");
    hosts.leave("n3");
    hosts.calls.clear();

    hosts.declare(site, typo);
    hosts.troubles.put("typo@" + node, trouble);
    if (node.equals("n1")) {
      hosts.cluster.node("n1").tell(new Input.ResourceAdded(typo.build().definition()));
    }
    hosts.start("n3");
    hosts.pass(12);

    assertThat(hosts.state("typo", node).isUnprobed()).isTrue();
    assertThat(hosts.calls).noneMatch(call -> call.contains("site") || call.startsWith("start"));
  }

  @ParameterizedTest
  @CsvSource({"database,n1", "database,n1 n2", "volume,n1", "volume,n1 n2"})
  void aDatabaseAndItsVolumeStayTogetherWhenOneOfThemIsBlocked(String blocked, String nodes) {
    hosts.declare(
        agent("volume").prefers("n2", 5),
        agent("database").after("volume").colocate("volume", Score.INFINITY).migrationThreshold(1));
    hosts.running.addAll(List.of("volume@n1", "database@n1"));
    Stream.of(nodes.split(" "))
        .forEach(node -> hosts.troubles.put(blocked + "@" + node, Trouble.DENIED));

    hosts.start("n1", "n2");

    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.state(blocked, "n1").failcount()).isEqualTo(1);
  }

  @Test
  void aBlockedResourceDoesNotChooseWhereAnotherOneStarts() {
    hosts.declare(
        agent("site").prefers("n1", 5).managed(false),
        agent("typo").colocate("site", Score.INFINITY));
    hosts.troubles.put("typo@n2", Trouble.BROKEN);
    hosts.start("n1", "n2");

    hosts.override("site", "is-managed", "true");

    assertThat(hosts.running).containsExactly("site@n1");
  }

  @Test
  void aMissingAgentCountsAsStoppedWhereTheResourceNeverRan() {
    hosts.declare(agent("address"));
    hosts.troubles.put("address@n1", Trouble.MISSING);

    hosts.start("n1", "n2");

    assertThat(hosts.running).containsExactly("address@n2");
  }

  @Test
  void aHostWithAFailedProbeIsNotFencedWhenItsNodeLeaves() {
    addressFailsOnBothNodes(Trouble.DENIED);

    hosts.leave("n2");
    hosts.troubles.clear();
    hosts.pass(20);

    assertThat(hosts.punished()).isEmpty();
    assertThat(hosts.running).isEmpty();
    assertThat(hosts.warnings())
        .anyMatch(line -> line.contains("may still run address: start its"));
    hosts.start("n2");
    assertThat(hosts.running).hasSize(1);
  }

  @Test
  void theResourceStaysBlockedWhenTheReportOfThatNodeIsLost() {
    addressFailsOnBothNodes(Trouble.DENIED);
    hosts.leave("n2");
    hosts.troubles.clear();

    hosts.cluster.delete(DocumentKey.report("n2"));
    hosts.pass(20);

    assertThat(hosts.punished()).isEmpty();
    assertThat(hosts.running).isEmpty();
    assertThat(hosts.warnings()).anyMatch(line -> line.contains("its report is missing"));
  }

  @ParameterizedTest
  @CsvSource({"STOPPED,false", "UNKNOWN,true"})
  void afterACrashItIsFencedOnlyIfItsCompanionHasNotCleanedUp(Host host, boolean fenced) {
    addressFailsOnBothNodes(Trouble.DENIED);

    hosts.kill("n2", host);
    hosts.troubles.clear();
    hosts.pass(20);

    assertThat(hosts.punished().contains("n2")).isEqualTo(fenced);
    assertThat(hosts.running).isEmpty();
  }

  @Test
  void aLeavingNodeLetsItsProbeFinish() {
    hosts.declare(agent("address").managed(false));
    hosts.troubles.put("address@n2", Trouble.SLOW);
    hosts.start("n1", "n2");

    hosts.leave("n2");

    assertThat(hosts.view().cib().nodes().get("n2").resources().values())
        .isNotEmpty()
        .allMatch(state -> state.isUnprobed());
    hosts.troubles.clear();
    hosts.pass(1);
    assertThat(hosts.cluster.node("n2").finished).isNotNull();
  }

  @ParameterizedTest
  @EnumSource(MultipleActive.class)
  void aFailedProbeDoesNotMakeAResourceActiveTwice(MultipleActive response) {
    hosts.declare(agent("address").multipleActive(response).stickiness(1));
    hosts.troubles.putAll(Map.of("address@n2", Trouble.STALE, "address@n3", Trouble.DENIED));

    hosts.start("n1", "n2", "n3");

    assertThat(hosts.calls).containsExactly("start address@n1", "stop address@n2");
  }

  @Test
  void aBlockedResourceStillStopsWhenItIsDisabled() {
    hosts.declare(agent("address"));
    hosts.troubles.put("address@n2", Trouble.DENIED);
    hosts.start("n1", "n2");
    assertThat(hosts.running).containsExactly("address@n1");

    hosts.override("address", "target-role", "Stopped");

    assertThat(hosts.running).isEmpty();
  }

  @Test
  void aBlockedResourceStillStopsWhenItLosesItsTicket() {
    hosts.declare(agent("address").ticket("site", LossPolicy.STOP));
    hosts.start("n1");
    hosts.configure(config -> config.withTicket("site", TicketStatus.GRANTED));
    hosts.troubles.put("address@n2", Trouble.DENIED);
    hosts.start("n2");
    assertThat(hosts.running).containsExactly("address@n1");

    hosts.configure(config -> config.withTicket("site", TicketStatus.REVOKED));

    assertThat(hosts.running).isEmpty();
  }

  private void aPassiveSite() {
    hosts.declare(agent("address").ticket("site", LossPolicy.FENCE));
    hosts.start("n1");
    hosts.configure(config -> config.withTicket("site", TicketStatus.REVOKED));
  }

  @ParameterizedTest
  @EnumSource(Trouble.class)
  void aRevokedTicketFencesNoNodeThatOnlyProbesItsResource(Trouble trouble) {
    aPassiveSite();
    hosts.troubles.put("address@n2", trouble);

    hosts.start("n2");

    assertThat(hosts.punished()).isEmpty();
  }

  @Test
  void ordersThatANodeHasNotReadDoNotMakeAFailedProbeAStart() {
    hosts.declare(
        agent("address").ticket("site", LossPolicy.FENCE),
        agent("a").prefers("n2", 1).managed(false),
        agent("b").prefers("n2", 1).managed(false));
    hosts.troubles.put("address@n2", Trouble.DENIED);
    hosts.start("n1", "n2");
    hosts.configure(config -> config.withTicket("site", TicketStatus.REVOKED));

    hosts.cluster.node("n2").paused = true;
    hosts.override("a", "is-managed", "true");
    hosts.override("b", "is-managed", "true");

    assertThat(hosts.punished()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"group", "colocation"})
  void whatABlockedResourceWasAddedToFailsOverButAGroupOnlyOnceItIsDisabled(String tie) {
    Resource.Builder site = agent("site").prefers("n2", 5);
    Resource.Builder typo = agent("typo");
    if (tie.equals("group")) {
      site.group("web", 0);
      typo.group("web", 1);
    } else {
      typo.colocate("site", Score.INFINITY);
    }
    hosts.declare(site, typo);
    hosts.running.add("site@n2");
    hosts.troubles.putAll(Map.of("typo@n1", Trouble.DENIED, "typo@n2", Trouble.DENIED));
    hosts.start("n2", "n1");
    assertThat(hosts.calls).isEmpty();

    hosts.running.clear();
    hosts.kill("n2", Host.OFF);
    hosts.pass(3);
    if (tie.equals("group")) {
      assertThat(hosts.running).isEmpty();
      hosts.override("typo", "target-role", "Stopped");
    }

    assertThat(hosts.running).containsExactly("site@n1");
  }

  @Test
  void aRevokedTicketFencesANodeThatFindsItsResourceRunning() {
    aPassiveSite();
    hosts.running.add("address@n2");

    hosts.start("n2");

    assertThat(hosts.punished()).containsExactly("n2");
  }
}
