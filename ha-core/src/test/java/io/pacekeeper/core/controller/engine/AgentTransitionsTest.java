package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.CloneTransition;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lists and scores by which the agent of a database tells a switchover from a failover. */
@Tag("slow")
class AgentTransitionsTest {
  private final TinyHosts hosts = new TinyHosts();

  /** The DC is n1, and the primary is on n2. */
  @BeforeEach
  void start() {
    hosts.declare(database());
    hosts.start("n1", "n2", "n3");
    rate("n2", 1001);
    rate("n3", 1000);
    hosts.pass(2);
    hosts.answered.clear();
  }

  @Test
  void theListsStayThroughASwitchover() {
    rate("n3", 2000);

    String lists = ": n1 n2* n3, PROMOTE n3, DEMOTE n2";
    assertThat(heard("n3"))
        .containsExactly(
            "BEFORE DEMOTE" + lists,
            "AFTER DEMOTE" + lists,
            "BEFORE PROMOTE" + lists,
            "AFTER PROMOTE" + lists);
  }

  @Test
  void aSwitchoverStaysOneWhenTheDcDiesWithItsReplica() {
    hosts.slow.add("DEMOTE db@n2");
    rate("n3", 2000);
    hosts.kill("n1", LeaseDocument.Host.STOPPED);
    hosts.slow.clear();
    hosts.pass(5);

    assertThat(heard("n3"))
        .filteredOn(one -> one.startsWith("BEFORE PROMOTE"))
        .containsOnly("BEFORE PROMOTE: n1 n2* n3, STOP n1, PROMOTE n3, DEMOTE n2");
  }

  @Test
  void aFailedPrimaryHearsOfItsRestartAndKeepsItsRole() {
    hosts.failOnce.add("MONITOR db@n2");
    hosts.pass(40);

    String lists = ": n1 n2* n3, START n2, STOP n2, PROMOTE n2, DEMOTE n2";
    assertThat(heard("n2"))
        .containsExactly(
            "BEFORE DEMOTE" + lists,
            "AFTER DEMOTE" + lists,
            "BEFORE STOP" + lists,
            "AFTER START" + lists,
            "BEFORE PROMOTE" + lists,
            "AFTER PROMOTE" + lists);
  }

  @Test
  void anElectionLeavesOutTheLostPrimary() {
    hosts.kill("n2", LeaseDocument.Host.STOPPED);
    hosts.pass(4);

    assertThat(heard("n3"))
        .contains(
            "AFTER DEMOTE: n1 n2* n3, STOP n2, DEMOTE n2", "BEFORE PROMOTE: n1 n3, PROMOTE n3");
  }

  @Test
  void anElectionWaitsForARestartingReplicaThatMayHaveTheLastWrites() {
    rate("n1", 990);
    hosts.leave("n1");
    hosts.slow.add("START db@n1");
    hosts.start("n1");
    hosts.kill("n2", LeaseDocument.Host.STOPPED);
    hosts.pass(4);
    hosts.slow.clear();
    hosts.pass(3);

    assertThat(heard("n3"))
        .filteredOn(one -> one.startsWith("BEFORE PROMOTE"))
        .containsExactly("BEFORE PROMOTE: n1 n3, PROMOTE n3");
    assertThat(hosts.promoted).contains("db@n3");
  }

  @Test
  void theFormerPrimaryFacesAnElectionIfItsSuccessorMayHaveServed() {
    hosts.slow.add("PROMOTE db@n3");
    rate("n3", 2000);
    hosts.kill("n3", LeaseDocument.Host.STOPPED);
    hosts.pass(4);

    assertThat(heard("n2"))
        .endsWith("BEFORE PROMOTE: n1 n2, PROMOTE n2", "AFTER PROMOTE: n1 n2, PROMOTE n2");
  }

  /** A low score only prefers another primary, and a negative score forbids the role. */
  @ParameterizedTest
  @ValueSource(ints = {1, -1, -1_000_000})
  void scoresThatChangeWithinAPromotionDoNotInterruptIt(int score) {
    hosts.slow.add("PROMOTE db@n3");
    rate("n3", 2000);
    hosts.answered.clear();
    rate("n3", score);
    assertThat(hosts.answered.keySet()).isEmpty();

    hosts.slow.clear();
    hosts.pass(3);
    assertThat(hosts.state("db", "n2").isPossiblyPromoted()).isTrue();
  }

  @Test
  void aNewPrimaryIsMonitoredAtOnce() {
    rate("n3", 2000);

    assertThat(hosts.answered.get("n3"))
        .anyMatch(call -> call.operation() == Operation.MONITOR && call.callback() == null);
  }

  @Test
  void aReturningReplicaHearsOnlyOfItsOwnStart() {
    hosts.leave("n3");
    hosts.answered.clear();
    hosts.start("n3");

    assertThat(heard("n3")).containsExactly("AFTER START: n1 n2*, START n3");
  }

  @Test
  void aFormerPrimaryThatIsPreferredTakesOverOnlyWhenItWasRatedAnew() {
    hosts.leave("n2");
    hosts.pass(4);
    rate("n3", 1001);
    hosts.declare(database().prefers("n2", 100));

    hosts.start("n2");
    hosts.pass(10);
    assertThat(hosts.state("db", "n3").isPossiblyPromoted()).isTrue();

    rate("n2", 1000);
    assertThat(hosts.state("db", "n2").isPossiblyPromoted()).isTrue();
  }

  @Test
  void aLastingScoreOutlivesItsNode() {
    List.of("n1", "n3", "n2").forEach(hosts::leave);
    hosts.start("n1", "n2");
    hosts.pass(3);

    assertThat(hosts.state("db", "n2").isPossiblyPromoted()).isTrue();
  }

  @Test
  void aHostThatMayHaveTheNewestDataIsNotForgotten() {
    hosts.leave("n1");
    hosts.pass(45);

    assertThat(hosts.view().cib().nodes()).containsKey("n1");
  }

  private static Resource.Builder database() {
    return Resource.of("db", new AgentDefinition("ocf:test:Agent"))
        .promotable(clone -> {})
        .monitor(Duration.ofSeconds(30), Duration.ofSeconds(5), OnFail.RESTART, Role.PROMOTED)
        .notifications(Duration.ofSeconds(5));
  }

  private void rate(String node, int score) {
    hosts.cluster.write(
        DocumentKey.node(node),
        NodeDocument.EMPTY.withScores(Map.of("master-db", Integer.toString(score))));
    hosts.pass(3);
  }

  private List<String> heard(String node) {
    return hosts.answered.get(node).stream()
        .filter(call -> call.callback() instanceof Callback.Notify)
        .map(call -> (Callback.Notify) call.callback())
        .map(one ->
            one.notification().when()
                + " "
                + one.notification().operation()
                + ": "
                + text(one.lists()))
        .toList();
  }

  /** The active instances, with a star for the primary, and then the steps. */
  private static String text(CloneTransition lists) {
    return lists.active().stream()
            .map(peer -> peer.node() + (peer.promotion() == 0 ? "" : "*"))
            .collect(Collectors.joining(" "))
        + lists.steps().stream()
            .map(step -> ", " + step.operation() + " " + step.node())
            .collect(Collectors.joining());
  }
}
