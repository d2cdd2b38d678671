package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A constraint means the same to the engine, to what holds its steps back, and to explanations. */
class ConstraintMeaningTest {
  private static final String CLONED = "resource a cloned group=g:1\nresource b cloned group=g:2";

  private static Cib cib(String... lines) {
    return Scenario.parse("node n1\n" + String.join("\n", lines)).cib(Comparator.naturalOrder());
  }

  private static List<String> actions(Cib cib) {
    return Scheduler.schedule(cib, Scenario.NOW).actions().stream()
        .map(ResourceAction.class::cast)
        .map(action -> action.operation() + " " + action.resource())
        .toList();
  }

  private static String explain(String id, String... lines) {
    return Scheduler.explain(cib(lines), id, Scenario.NOW).toText();
  }

  @Test
  void anIgnoredOrderWithinAClonedGroupKeepsNothingFromStarting() {
    assertThat(actions(cib(CLONED + " stopped", "after a b"))).containsExactly("START a");
  }

  @Test
  void aClonedGroupWaitsAsAWholeForAStartThatIsUnderWay() {
    assertThat(actions(cib(CLONED, "resource db", "after b db")))
        .containsExactly("START db", "START a", "START b");
    assertThat(actions(cib(CLONED, "resource db", "after b db", "state db n1 starting"))).isEmpty();
  }

  @Test
  void whatStartsAfterAMemberWaitsForItsWholeClonedGroup() {
    String cluster = CLONED + "\nresource web\nafter web a\nstate a n1 started";
    assertThat(actions(cib(cluster))).containsExactly("START b", "START web");
    assertThat(actions(cib(cluster, "state b n1 starting"))).isEmpty();
  }

  @Test
  void theReverseOfAnOrderOfStopsNeedsNothing() {
    assertThat(
            actions(
                cib(
                    "resource a",
                    "resource b stopped",
                    "constraint b order a first-action=stop then-action=stop")))
        .containsExactly("START a");
  }

  @Test
  void theExplanationNamesTheMemberThatAStartWaitsFor() {
    assertThat(explain("b", "resource a group=g:1", "resource b group=g:2", "state a n1 starting"))
        .contains("is to start on n1 once a has started");
  }

  @Test
  void anIgnoredColocationChangesNoExplanation() {
    String group = "node n2\nresource a group=g:1\nresource b group=g:2\nlocation a n2 -INFINITY";
    assertThat(explain("b", group, "colocate b nobody 5")).isEqualTo(explain("b", group));
  }

  @Test
  void aCopyWithOtherDefinitionsFollowsTheirColocations() {
    String both = "resource a stopped\nresource b";
    assertThat(actions(cib(both))).containsExactly("START b");
    assertThat(actions(cib(both).withResources(cib(both, "colocate b a INFINITY").resources())))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "g", "a optional"})
  void aBlockedInstanceHoldsUpNoStartWhileAnotherOneServes(String first) {
    String cluster = CLONED + "\nresource web\nafter web " + first;
    String blocked = "state a n1 started\nstate b n1 failed failed=monitor:block";
    String other = "node n2\nstate a n2 started\nstate b n2 ";
    assertThat(actions(cib(cluster, blocked, other + "started"))).containsExactly("START web");
    assertThat(actions(cib(cluster, blocked, other + "starting"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "g"})
  void onlyAMandatoryOrderWaitsForWhatIsBlockedEverywhere(String first) {
    String cluster = CLONED + "\nresource web\nafter web " + first;
    String blocked = "state a n1 started\nstate b n1 failed failed=monitor:block";
    assertThat(actions(cib(cluster, blocked))).isEmpty();
    assertThat(actions(cib(cluster + " optional", blocked))).containsExactly("START web");
    assertThat(actions(cib(cluster + " serialize", blocked))).containsExactly("START web");
  }

  @Test
  void theExplanationOfAClonedGroupNamesWhatAnyMemberNeeds() {
    assertThat(explain("a", CLONED, "resource db stopped", "after b db"))
        .contains("waits for db, which cannot start");
    assertThat(explain("a", CLONED, "resource db", "after b db")).doesNotContain("cannot start");
  }

  @Test
  void theExplanationOfAClonedGroupNamesTheMemberThatIsBanned() {
    LocationConstraint away = LocationConstraint.onNode("n1", -Score.INFINITY);
    List<ResourceLocation> bans = List.of(new ResourceLocation("ban", "b", away, null));
    assertThat(Scheduler.explain(cib(CLONED).with(bans), "a", Scenario.NOW, bans).toText())
        .contains("pk resource clear b");
  }

  @Test
  void theExplanationOfAClonedGroupNamesTheMemberThatHasFailed() {
    String failed = "state b n1 stopped failed=start:restart failcount=INFINITY";
    assertThat(explain("b", CLONED, "node n2", failed))
        .contains("run pk resource cleanup b")
        .doesNotContain("clean up a");
  }

  @Test
  void theExplanationOfWhatFollowsAGroupNamesTheMemberThatItLacks() {
    String group = "resource a group=g:1\nresource b group=g:2 stopped";
    assertThat(explain("web", group, "resource web", "colocate web g INFINITY"))
        .contains("only with group g, which lacks b");
  }
}
