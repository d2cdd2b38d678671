package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rebalancing moves what is better elsewhere, and nothing else. */
class RebalancingTest {
  /** Plans for two nodes; each resource is given as its node, its id and its settings. */
  private static List<String> moves(String more, String... resources) {
    StringBuilder text =
        new StringBuilder("node n1 capacity=cpu:10\nnode n2 capacity=cpu:10\n" + more + "\n");
    for (String resource : resources) {
      String[] words = (resource + " ").split(" ", 3);
      text.append(
          "resource %2$s stickiness=100 %3$s\nstate %2$s %1$s started\n"
              .formatted(words[0], words[1], words[2]));
    }
    return Rebalancing.plan(
            Scenario.parse(text.toString()).cib(Comparator.naturalOrder()),
            Scenario.NOW,
            100,
            job -> false)
        .stream()
        .map(move -> move.resource() + move.along() + ": " + move.reason())
        .toList();
  }

  @Test
  void anEmptyNodeGetsItsShare() {
    assertThat(moves("", "n1 a", "n1 b", "n1 c", "n1 d", "n1 e"))
        .containsExactly("a[]: n2 has fewer resources", "b[]: n2 has fewer resources");
  }

  @Test
  void nothingIsSwappedBetweenEquallyGoodNodes() {
    assertThat(moves("", "n2 a", "n2 b", "n1 c")).isEmpty();
  }

  @Test
  void aGroupAndItsFollowerReturnToThePreferredNode() {
    assertThat(
            moves(
                "location b n2 5\ncolocate c g INFINITY",
                "n1 a group=g:0",
                "n1 b group=g:1",
                "n1 c"))
        .containsExactly("a[b, c]: n2 has a higher score");
  }

  @Test
  void aGroupDoesNotMoveOnlyToOverloadTheOtherNode() {
    assertThat(moves("", "n2 a group=g:0", "n2 b group=g:1")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void theLaterMembersOfAGroupDoNotMakeItPreferANode(int position) {
    // When the group is placed, n1 has nothing yet. So its second member can only be on n1.
    assertThat(
            moves(
                "",
                "n2 a stickiness=INFINITY",
                "n2 store group=g:0",
                "n2 b group=g:" + position,
                "n1 y stickiness=INFINITY",
                "n1 z stickiness=INFINITY"))
        .isEmpty();
  }

  @Test
  void whatIsBannedUnmanagedOrInfinitelyStickyStays() {
    assertThat(
            moves("location a n2 -INFINITY", "n1 a", "n1 b unmanaged", "n1 c stickiness=INFINITY"))
        .isEmpty();
  }

  @Test
  void aNodeInStandbyGetsNothing() {
    assertThat(moves("node n3 standby", "n1 a", "n1 b", "n2 c")).isEmpty();
  }

  @Test
  void thePlacementStrategySaysWhatLoadIs() {
    String[] resources = {"n1 a takes=cpu:3", "n1 b takes=cpu:5", "n2 c takes=cpu:1"};
    assertThat(moves("options placement=balanced", resources))
        .containsExactly("a[]: n2 has more capacity left");
    assertThat(moves("options placement=minimal", resources))
        .containsExactly("c[]: n1 has room for it");
  }
}
