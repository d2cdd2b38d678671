package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A guard against endless moves may leave something where it runs, but never stopped. */
class PinsTest {
  private static final int MAX_DECISIONS = 10;

  @ParameterizedTest(name = "{0} shards, at most {1} a node, stickiness {2}, {3}")
  @CsvSource({
    "32, 32, 0, default",
    "32, 32, 1, default",
    "32, 16, 0, default",
    "32, 11, 100, default",
    "7, 7, 0, default",
    "7, 3, 0, balanced",
    "13, 13, 0, minimal"
  })
  @Tag("slow")
  void allShardsThatHaveRoomRunWhileAClusterGrowsAndShrinks(
      int shards, int nodeMax, int stickiness, String placement) {
    Cib cib =
        cib(
            "options placement=" + placement,
            "node n1\nnode n2\nnode n3\nnode n4\nnode n5",
            "resource shard unique=%s:%s stickiness=%s".formatted(shards, nodeMax, stickiness));
    for (int size : List.of(1, 2, 3, 5, 2)) {
      cib = atRest(withOnline(cib, size));

      List<Long> shares = cib.nodes().values().stream().limit(size).map(PinsTest::runs).toList();
      assertThat(shares.stream().mapToLong(Long::longValue).sum())
          .as("the sum of %s", shares)
          .isEqualTo(Math.min(shards, size * nodeMax));
      if (stickiness == 0 && placement.equals("default")) {
        assertThat(shares).allMatch(share -> share >= Math.min(nodeMax, shards / size));
      }
    }
  }

  @Test
  void anInstanceIsPromotedThoughWhatItStartsAfterWouldMoveWithoutEnd() {
    Cib cib =
        cib(
            "options placement=minimal",
            "node n1 capacity=cpu:4\nnode n2 capacity=cpu:8",
            "resource a stickiness=0 takes=cpu:1 unique=6:6",
            "resource b stickiness=0 takes=cpu:3 cloned=2 promotable\nafter b a",
            "resource c stickiness=0 cloned=2 interleave\nafter c a",
            "state a:0 n1 started\nstate a:4 n1 started\nstate a:5 n1 started",
            "state a:1 n2 started\nstate a:2 n2 started\nstate a:3 n2 started",
            "state b n2 started\nstate c n1 started\nstate c n2 started");

    assertThat(actions(cib)).contains("PROMOTE b n2").noneMatch(one -> one.startsWith("STOP"));
  }

  @Test
  void anInstanceThatCannotStartDoesNotRestartWhatStartsAfterItsClone() {
    Cib cib =
        cib(
            "node n1\nnode n2",
            "resource a cloned interleave\nlocation a n2 -INFINITY",
            "resource b cloned interleave\nafter b a",
            "resource c cloned=1 promotable\nafter c b",
            "state a n1 started\nstate b n1 started\nstate c n1 started");

    assertThat(actions(cib)).containsExactly("PROMOTE c n1");
  }

  @Test
  void anInstanceThatCannotStartKeepsItsReasonWhileSomethingElseMoves() {
    Cib cib =
        cib(
            "node n1\nnode n2",
            "resource a cloned promotable\nresource b cloned interleave\nafter b a promoted",
            "resource c\nlocation c n2 100",
            "state a n1 started promotion=promoted\nstate a n2 started",
            "state b n1 started\nstate c n1 started");

    assertThat(Scheduler.explain(cib, "b", Scenario.NOW).summary())
        .contains("waits for a, which cannot be promoted");
  }

  @Test
  void aShardStaysThatWouldBeCalledBackWhileItStops() {
    Cib cib =
        cib(
            "node n1 without=job\nnode n2\nnode n3 without=job",
            "resource job stickiness=1\nresource mailer stickiness=1 priority=2",
            "resource replicas stickiness=1 cloned promotable",
            "resource shards stickiness=0 unique=5:5\nresource writer stickiness=1",
            "after writer replicas promoted\ncolocate writer replicas INFINITY started promoted",
            "state job n2 started\nstate mailer n1 started\nstate writer n1 started",
            "state replicas n1 started promotion=promoted",
            "state replicas n2 started\nstate replicas n3 started",
            "state shards:0 n1 started\nstate shards:1 n2 started\nstate shards:2 n2 started",
            "state shards:3 n3 started\nstate shards:4 n3 started");

    assertThat(actions(cib)).isEmpty();
  }

  @Test
  void theStoppedInstancesOfARestlessCloneStart() {
    assertThat(
            ifRestless(
                "node n1\nnode n2",
                "resource a unique=2:2\nlocation a n2 100",
                "state a:0 n1 started"))
        .containsExactly("START a:1 n2");
  }

  @Test
  void aRestlessResourceThatHasFailedIsRecovered() {
    assertThat(ifRestless("node n1", "resource a", "state a n1 failed failed=monitor:restart"))
        .containsExactly("STOP a n1", "START a n1");
  }

  @Test
  void aRestlessResourceLeavesWithItsNode() {
    assertThat(ifRestless("node n1 leaving\nnode n2", "resource a", "state a n1 started"))
        .containsExactly("STOP a n1", "START a n2");
  }

  @Test
  void aRestlessCloneIsPromotedWhereItStays() {
    assertThat(
            ifRestless(
                "node n1\nnode n2",
                "resource a cloned=1 promotable\nlocation a n2 100",
                "state a n1 started"))
        .containsExactly("PROMOTE a n1");
  }

  @Test
  void aRestlessCloneKeepsItsPromotionAndStartsAnotherInstance() {
    assertThat(
            ifRestless(
                "node n1\nnode n2\nnode n3",
                "resource a cloned promotable",
                "state a n1 started promotion=promoted score=1",
                "state a n2 started score=100"))
        .containsExactly("START a n3");
  }

  @Test
  void aRestlessResourceStaysThoughItsServiceHasItBanned() {
    assertThat(
            ifRestless(
                "node n1 busy=yes\nnode n2",
                "resource a\nlocation a -INFINITY if busy eq yes",
                "state a n1 started"))
        .isEmpty();
  }

  @Test
  void nothingTakesTheCapacityOfWhatStays() {
    assertThat(
            ifRestless(
                "options placement=utilization",
                "node n1 capacity=cpu:4\nnode n2 capacity=cpu:4",
                "resource a takes=cpu:3",
                "resource b takes=cpu:3 priority=10\nlocation b n1 100",
                "state a n1 started"))
        .containsExactly("START b n2");
  }

  @Test
  void nothingStartsBesideWhatStaysAndHasToAvoidIt() {
    assertThat(
            ifRestless(
                "node n1\nnode n2",
                "resource a\ncolocate a b -INFINITY",
                "resource b\nlocation b n2 -INFINITY",
                "state a n1 started"))
        .isEmpty();
  }

  @Test
  void aRestlessResourceRestartsWithWhatItNeeds() {
    assertThat(
            ifRestless(
                "node n1\nnode n2",
                "resource a\nafter a b\nresource b",
                "state a n1 started\nstate b n2 failed failed=monitor:restart"))
        .containsExactly("STOP a n1", "STOP b n2", "START b n2", "START a n1");
  }

  @Test
  void whatARestlessResourceNeedsDoesNotMoveFromUnderIt() {
    assertThat(
            ifRestless(
                "node n1\nnode n2",
                "resource a\nafter a b\nresource b\nlocation b n2 100",
                "state a n1 started\nstate b n1 started"))
        .isEmpty();
  }

  @Test
  void nothingStartsInTheZoneOfWhatStaysAndHasToAvoidIt() {
    assertThat(
            ifRestless(
                "node n1 zone=east\nnode n2 zone=East\nnode n3 zone=west",
                "resource a\ncolocate a b -INFINITY",
                "constraint a colocation b score=-INFINITY node-attribute=zone",
                "resource b\nlocation b n3 -INFINITY",
                "state a n1 started"))
        .isEmpty();
  }

  /** Returns what is done if the resource {@code a} has reached the limit of moves. */
  private static List<String> ifRestless(String... lines) {
    return actions(cib(lines).withRestless(Set.of("a")));
  }

  private static List<String> actions(Cib cib) {
    return Scheduler.schedule(cib, Scenario.NOW).actions().stream()
        .map(ResourceAction.class::cast)
        .map(action -> action.operation() + " " + action.resource() + " " + action.node())
        .toList();
  }

  private static Cib cib(String... lines) {
    return Scenario.parse(String.join("\n", lines)).cib(Comparator.naturalOrder());
  }

  /** Carries out only what waits for nothing before each decision, as a DC does. */
  private static Cib atRest(Cib cib) {
    Cib then = cib;
    for (int i = 0; i < MAX_DECISIONS; i++) {
      List<Action> actions = Scheduler.schedule(then, Scenario.NOW).actions();
      if (actions.isEmpty()) {
        return then;
      }
      then = Execution.of(then, actions.stream().filter(one -> one.after().isEmpty()).toList());
    }
    throw new AssertionError("the cluster does not come to rest");
  }

  private static Cib withOnline(Cib cib, int size) {
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) ->
        name.compareTo("n" + size) <= 0
            ? node.with(Membership.ONLINE, node.resources())
            : node.with(Membership.OFFLINE, new TreeMap<>()));
    return cib.withNodes(nodes);
  }

  private static long runs(NodeState node) {
    return node.resources().values().stream().filter(one -> one.phase() == Phase.STARTED).count();
  }
}
