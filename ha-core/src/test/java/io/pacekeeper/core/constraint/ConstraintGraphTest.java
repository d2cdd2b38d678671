package io.pacekeeper.core.constraint;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.scheduler.Scenario;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConstraintGraphTest {
  private static final String ABC = "resource a\nresource b\nresource c";
  private static final String GROUP = "resource a group=g:1\nresource b group=g:2\nresource c";

  private static ConstraintGraph graph(String... lines) {
    return Scenario.parse(String.join("\n", lines)).cib(Comparator.naturalOrder()).graph();
  }

  private static Act start(String id) {
    return Act.reaching(id, false);
  }

  @Test
  void eachEdgeKnowsWhereItComesFrom() {
    ConstraintGraph graph =
        graph(
            GROUP,
            "resource d",
            "after b c",
            "constraint b order d first-action=stop symmetrical=false");
    assertThat(graph.waitsOf(start("b")).map(wait -> wait.source().others() + " " + wait.origin()))
        .containsExactlyInAnyOrder("[a] GROUP", "[c] DEFINITION", "[d] ADMINISTRATOR");
  }

  @ParameterizedTest
  @ValueSource(strings = {GROUP, ABC + "\nafter b a", ABC + "\nconstraint b order a"})
  void anOrderMeansTheSameWhereverItComesFrom(String cluster) {
    ConstraintGraph graph = graph(cluster);
    assertThat(graph.needs(start("b"))).containsExactly(List.of(start("a")));
    assertThat(graph.stopsWith(List.of(start("a")), id -> false))
        .contains(start("b"))
        .doesNotContain(start("c"));
    assertThat(graph.restarting(List.of("b"))).containsExactly(start("a"));
    assertThat(graph.endingAfter(List.of("b"))).containsExactly(start("a").opposite());
    assertThat(graph.stopRanks()).isEqualTo(Map.of("a", 1, "b", 0, "c", 0));
    assertThat(Stream.of("a", "b", "c").filter(graph::isTied)).containsExactly("a", "b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"after b a", "constraint b order a,c"})
  void aFailureIsNoReasonToMoveWhatTheResourceStartsAfter(String order) {
    assertThat(graph(ABC, order).affectedBy("a")).containsExactly("b");
    assertThat(graph(ABC, order).affectedBy("b")).isEmpty();
  }

  @Test
  void aResourceStopsOnlyWithItsLastAlternative() {
    ConstraintGraph graph = graph(ABC, "constraint c order a,b");
    List<Act> both = List.of(start("a"), start("b"));
    assertThat(graph.stopsWith(List.of(start("a")), id -> false)).doesNotContain(start("c"));
    assertThat(graph.stopsWith(both, "b"::equals)).doesNotContain(start("c"));
    assertThat(graph.stopsWith(both, id -> false)).contains(start("c"));
  }

  @Test
  void theNameOfBothAGroupAndAResourceMeansTheResource() {
    ConstraintGraph graph = graph(GROUP, "resource g", "after c g");
    assertThat(graph.restarting(List.of("c"))).containsExactly(start("g"));
    assertThat(graph.stoppedAfter(List.of("c"))).containsExactly("g");
  }

  @Test
  void whatStartsBetweenTwoMembersStopsBetweenThem() {
    assertThat(graph(GROUP, "after c a", "after b c").stopRanks())
        .isEqualTo(Map.of("b", 0, "c", 1, "a", 2));
  }

  @Test
  void aMemberHoldsUpTheStopOfWhatAnEarlierOneNeeds() {
    assertThat(graph(GROUP, "after a c").stoppedAfter(List.of("b"))).containsOnly("a", "c");
  }

  @Test
  void aStopBetweenADemotionAndItsStopClosesNoCircle() {
    ConstraintGraph graph =
        graph(
            "resource db promotable\nresource ip",
            "constraint ip order db first-action=demote then-action=stop symmetrical=false",
            "constraint db order ip first-action=stop then-action=stop symmetrical=false");
    assertThat(graph.warnings()).isEmpty();
    assertThat(graph.stopRanks()).isEqualTo(Map.of("db", 0, "ip", 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"after %s c", "colocate %s c INFINITY"})
  void whatTheMembersOfAClonedGroupRepeatHasItsEdgesOnce(String line) {
    String cloned = GROUP.replace("group", "cloned group");
    ConstraintGraph graph = graph(cloned, line.formatted("a"), line.formatted("b"));
    assertThat(graph.followers("c", Edge.class).map(Edge::then))
        .containsExactly(start("a"), start("b"));
  }

  @Test
  void aStrongerOrderOfAnotherMemberIsNoRepetition() {
    String cloned = GROUP.replace("group", "cloned group");
    assertThat(graph(cloned, "after a c optional", "after b c").needs(start("a")))
        .containsExactly(List.of(start("c")));
  }
}
