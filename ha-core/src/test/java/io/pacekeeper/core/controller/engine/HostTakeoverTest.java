package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.ReportDocument.Machine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node comes back after its JVM has died and left resources running. */
@Tag("slow")
class HostTakeoverTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent")).prefers("n2", 100);
  }

  private static Resource.Builder shards(int count) {
    return agent("shard").cloned(clone -> clone.max(count).nodeMax(3).globallyUnique(true));
  }

  private void dies(Resource.Builder resource, Machine machine) {
    hosts.declare(resource);
    hosts.start("n1");
    hosts.start("n2", machine);
    assertThat(hosts.running).isNotEmpty().allMatch(place -> place.endsWith("@n2"));
    hosts.kill("n2", Host.UNKNOWN);
  }

  private boolean hasJoined() {
    return !hosts.cluster.lease("n2").state().isOver();
  }

  @ParameterizedTest
  @EnumSource(names = {"DENIED", "BROKEN", "MISSING"})
  void whatWasLeftRunningStartsNowhereElseUntilAProbeHasSeenIt(Trouble trouble) {
    dies(agent("address"), TinyHosts.MACHINE);
    hosts.troubles.put("address@n2", trouble);

    for (int restart = 0; restart < 2; restart++) {
      hosts.start("n2");
      hosts.pass(15);
      assertThat(hasJoined()).isTrue();
      assertThat(hosts.running).containsExactly("address@n2");
      hosts.leave("n2");
    }

    hosts.troubles.clear();
    hosts.start("n2");
    assertThat(hosts.explain("address").summary()).isEqualTo("address is on n2 and stays there.");
  }

  @Test
  void aJvmThatWouldNotProbeWhatWasLeftDoesNotJoin() {
    dies(agent("address"), TinyHosts.MACHINE);
    hosts.declare(agent("other"));

    hosts.start("n2");

    assertThat(hasJoined()).isFalse();
  }

  private void comesBackWithATicketThatFences(Trouble trouble) {
    hosts.declare(agent("address").ticket("site", LossPolicy.FENCE));
    hosts.start("n1", "n2");
    hosts.ticket("site", TicketStatus.GRANTED);
    hosts.kill("n2", Host.UNKNOWN);
    hosts.troubles.put("address@n2", trouble);
    hosts.start("n2");
    hosts.cluster.nodes.values().forEach(node -> node.fences.clear());
    assertThat(hosts.running).containsExactly("address@n2");
    assertThat(hosts.punished()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DENIED,false", "MISSING,false", "DENIED,true"})
  void aRevokedTicketFencesAHostThatCannotSeeWhatTheClusterStartedThere(
      Trouble trouble, boolean leaves) {
    comesBackWithATicketThatFences(trouble);
    if (leaves) {
      hosts.leave("n2");
      assertThat(hosts.punished()).isEmpty();
    }

    assertThat(Tickets.toFence(hosts.view().cib().withTicket("site", TicketStatus.REVOKED)))
        .as("what pk ticket revoke warns of")
        .containsOnlyKeys("n2");

    hosts.ticket("site", TicketStatus.REVOKED);
    hosts.pass(12);

    assertThat(hosts.cluster.node("n1").fences).anyMatch(call -> call.node().equals("n2"));
    assertThat(hasJoined()).isFalse();
  }

  @Test
  void ifNoDeviceAnswersARestartWithAWorkingProbeStopsTheResource() {
    comesBackWithATicketThatFences(Trouble.DENIED);
    hosts.ticket("site", TicketStatus.REVOKED);
    hosts.pass(12);

    hosts.cluster.node("n2").kill();
    hosts.cluster.node("n2").expireSession();
    hosts.troubles.clear();
    hosts.start("n2");
    hosts.pass(5);

    assertThat(hosts.running).isEmpty();
    assertThat(hasJoined()).isTrue();
  }

  @Test
  void aRevokedTicketWaitsForAProbeThatIsUnderWayBeforeItFences() {
    comesBackWithATicketThatFences(Trouble.SLOW);
    hosts.running.clear();

    hosts.ticket("site", TicketStatus.REVOKED);
    hosts.troubles.clear();
    hosts.pass(15);

    assertThat(hosts.punished()).isEmpty();
  }

  @Test
  void afterARebootNotInstalledCountsAsStopped() {
    dies(agent("address"), TinyHosts.MACHINE);
    hosts.running.clear();
    hosts.troubles.put("address@n2", Trouble.MISSING);

    hosts.start("n2", new Machine("board", "another boot", "net"));

    assertThat(hosts.running).containsExactly("address@n1");
  }

  @ParameterizedTest
  @CsvSource({
    "the same place,                        board, board, boot,  net,   true",
    "a reboot,                              board, board, other, other, true",
    "the same kernel on unknown hardware,   '',    '',    boot,  net,   true",
    "another machine,                       board, other, other, net,   false",
    "another pod on the same machine,       board, board, boot,  other, false",
    "another kernel on unknown hardware,    '',    '',    other, net,   false",
    "a machine that tells nothing,          board, '',    '',    '',    false"
  })
  void theNodeJoinsOnlyWhereItCanSeeWhatWasLeft(
      String where, String former, String hardware, String boot, String namespaces, boolean joins) {
    dies(agent("address"), new Machine(former, "boot", "net"));

    hosts.start("n2", new Machine(hardware, boot, namespaces));

    assertThat(hasJoined()).as(where).isEqualTo(joins);
  }

  @Test
  void onAnotherMachineItSaysWhatItWaitsForAndJoinsAfterAConfirmation() {
    dies(agent("address"), TinyHosts.MACHINE);
    hosts.start("n2", new Machine("other", "other", "net"));
    assertThat(hosts.cluster.node("n2").events)
        .anyMatch(event ->
            event.describe().contains("on another machine or container named n2.example")
                && event.describe().contains("pk fence confirm n2"));

    hosts.cluster.write(DocumentKey.lease("n2"), hosts.cluster.lease("n2").dead(Host.OFF));
    hosts.failCallsFor("n2");
    hosts.pass(1);

    assertThat(hasJoined()).isTrue();
  }

  @Test
  void aReportThatNamesNoMachineIsComparedByItsHostName() {
    dies(agent("address"), Machine.UNKNOWN);

    hosts.start("n2");

    assertThat(hasJoined()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1", "2"})
  void theHigherInstancesOfACloneThatHasShrunkAreProbedAndStopped(int deaths) {
    dies(shards(3).avoids("n1"), TinyHosts.MACHINE);
    hosts.declare(shards(1).avoids("n1"));
    hosts.start("n3");
    if (deaths == 2) {
      hosts.troubles.put("shard:2@n2", Trouble.DENIED);
      hosts.start("n2");
      assertThat(hosts.warnings()).anyMatch(line -> line.startsWith("shard is blocked"));
      hosts.kill("n2", Host.UNKNOWN);
      hosts.troubles.clear();
    }

    hosts.start("n2");

    assertThat(hosts.running).containsExactly("shard:0@n2");
  }

  @Test
  void aHigherInstanceThatNoProbeHasEverSeenIsStoppedAfterItsCloneHasShrunk() {
    hosts.declare(shards(3));
    hosts.running.add("shard:2@n2");
    hosts.troubles.put("shard:2@n2", Trouble.DENIED);
    hosts.start("n2", "n1");
    hosts.leave("n2");
    hosts.declare(shards(1));
    hosts.start("n3");
    hosts.troubles.clear();

    hosts.start("n2");

    assertThat(hosts.running).containsExactly("shard:0@n2");
  }
}
