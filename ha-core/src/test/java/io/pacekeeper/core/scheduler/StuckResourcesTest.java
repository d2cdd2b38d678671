package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * {@code x} and {@code y} start after each other, and {@code app} runs though it needs {@code x}.
 * The guard that keeps it running must keep nothing stopped that could run.
 */
class StuckResourcesTest {
  private static List<String> actions(String... lines) {
    String circle = "node n1\nnode n2\nresource x\nresource y\nafter x y\nafter y x\n";
    Cib cib = Scenario.parse(circle + String.join("\n", lines)).cib(Comparator.naturalOrder());
    return Scheduler.schedule(cib, Scenario.NOW).actions().stream()
        .map(ResourceAction.class::cast)
        .map(action -> action.operation() + " " + action.resource() + " " + action.node())
        .toList();
  }

  private static List<String> besideApp(String... lines) {
    return actions("resource app\nafter app x\nstate app n1 started", String.join("\n", lines));
  }

  @Test
  void whatRunsWithAppStarts() {
    assertThat(besideApp("resource web\ncolocate web app INFINITY"))
        .containsExactly("START web n1");
  }

  @Test
  void whatStartsAfterAppStarts() {
    assertThat(besideApp("resource web\nafter web app")).containsExactly("START web n2");
  }

  @Test
  void whatStartsAfterAppKeepsRunning() {
    assertThat(besideApp("resource web\nafter web app\nstate web n2 started")).isEmpty();
  }

  @Test
  void whatStartsAfterAppIsRecovered() {
    assertThat(
            besideApp(
                "resource web\nafter web app\nlocation web n2 1",
                "state web n2 failed failed=monitor:restart"))
        .containsExactly("STOP web n2", "START web n2");
  }

  @Test
  void aLaterMemberOfItsGroupStarts() {
    assertThat(
            actions(
                "resource app group=g:1\nafter app x\nstate app n1 started",
                "resource web group=g:2"))
        .containsExactly("START web n1");
  }

  @Test
  void whatStartsAfterAResourceThatMustRunWithTheCircleKeepsRunning() {
    assertThat(
            actions(
                "resource app\ncolocate app x INFINITY\nstate app n1 started",
                "resource web\nafter web app\nstate web n2 started"))
        .isEmpty();
  }

  @Test
  void aGroupKeepsRunningWithoutItsFirstMember() {
    assertThat(
            actions(
                "resource disk group=g:1\nafter disk x",
                "resource app group=g:2\nstate app n1 started",
                "resource web\nafter web app\nstate web n2 started"))
        .isEmpty();
  }

  @Test
  void whatStartsAfterTheActiveHalfOfTheCircleStarts() {
    assertThat(actions("resource app\nafter app x\nstate x n1 started"))
        .containsExactly("START app n1");
  }

  @Test
  void aCloneStartsIfOnlyItsPromotionNeedsTheCircle() {
    assertThat(actions("resource db promotable\ncolocate db x INFINITY promoted started"))
        .containsExactlyInAnyOrder("START db n1", "START db n2");
  }

  @Test
  void appStopsIfItIsDisabled() {
    assertThat(actions("resource app stopped\nafter app x\nstate app n1 started"))
        .containsExactly("STOP app n1");
  }

  @Test
  void whatNeedsAStoppedDependentIsKeptRunning() {
    assertThat(
            actions(
                "resource app\nafter app x", "resource web\nafter web app\nstate web n1 started"))
        .isEmpty();
  }

  @Test
  void whatNeedsAnyOneOfTheCircleKeepsRunning() {
    assertThat(
            actions(
                "resource app\nconstraint app order x,y\nstate app n1 started",
                "resource web\nafter web app\nstate web n2 started"))
        .isEmpty();
  }

  @Test
  void whatHasAnAlternativeToTheCircleStarts() {
    assertThat(actions("resource app\nconstraint app order x,z", "resource z\nstate z n1 started"))
        .containsExactly("START app n1");
  }

  @Test
  void aClonedGroupKeepsRunningIfALaterMemberNeedsTheCircle() {
    assertThat(
            actions(
                "resource a cloned group=g:1\nstate a n1 started",
                "resource b cloned group=g:2\nafter b x"))
        .isEmpty();
  }

  @Test
  void aOneWayOrderOfAnAdministratorPassesTheGuardOn() {
    assertThat(
            actions(
                "resource app\nconstraint app order x,y symmetrical=false",
                "resource web\nafter web app\nstate web n1 started"))
        .isEmpty();
  }
}
