package io.pacekeeper.core.controller.resources;

import static io.pacekeeper.core.controller.resources.LocalResourcesBench.afterStop;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.failed;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.monitor;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.resource;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.run;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.start;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.stop;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The monitors of an active resource follow the definition in force. */
class LocalResourcesRedefinitionTest {
  private static final MonitorDefinition OFTEN = monitor(2, OnFail.RESTART);
  private static final MonitorDefinition SELDOM = monitor(61, OnFail.RESTART);

  private final LocalResourcesBench bench = new LocalResourcesBench();

  private void isStartedWith(MonitorDefinition... monitors) {
    redefine(monitors);
    bench.isStarted(1, "a", 1);
  }

  private List<Effect> redefine(MonitorDefinition... monitors) {
    bench.define(resource("a", OnFail.FENCE, monitors));
    return bench.pass(0);
  }

  private void isPromotableAndMonitoredAs(Role role) {
    bench.define(
        Resource.whileOpen("a", activation -> () -> {}, opened -> true)
            .promotable(clone -> {})
            .monitor(Duration.ofSeconds(2), Duration.ofSeconds(1), OnFail.RESTART, role)
            .build()
            .definition());
    bench.pass(0);
  }

  private void promote() {
    bench.order(2, Fixtures.orderedAction(token(2), Operation.PROMOTE, "a", List.of(), "lead"));
  }

  private static Effect monitoring(long id) {
    return run(id, Operation.MONITOR, "a", 1, "recurring");
  }

  @Test
  void anAddedMonitorRunsAtOnceIfTheResourceWasNotCheckedForItsInterval() {
    isStartedWith();
    bench.pass(5000);
    assertThat(redefine(OFTEN)).containsExactly(monitoring(2));
    bench.returned(2);
    assertThat(bench.wakesInMillis()).isEqualTo(2000);
  }

  @Test
  void anAddedMonitorLeavesAWholeIntervalAfterTheStart() {
    isStartedWith();
    bench.pass(500);
    assertThat(redefine(OFTEN)).isEmpty();
    assertThat(bench.wakesInMillis()).isEqualTo(1500);
  }

  @Test
  void aRemovedMonitorEndsAndRunsOnceWhenItIsBack() {
    isStartedWith(OFTEN);
    redefine();
    assertThat(bench.wakesInMillis()).isEqualTo(-1);
    redefine(OFTEN);
    assertThat(bench.pass(2000)).containsExactly(monitoring(2));
    bench.pass(500);
    bench.returned(2);
    assertThat(bench.wakesInMillis()).isEqualTo(2000);
  }

  @Test
  void anotherIntervalCountsFromTheLastCheck() {
    isStartedWith(OFTEN);
    bench.pass(2000);
    bench.returned(2);
    bench.pass(1000);
    redefine(SELDOM);
    assertThat(bench.wakesInMillis()).isEqualTo(60_000);
    redefine(OFTEN);
    assertThat(bench.wakesInMillis()).isEqualTo(1000);
  }

  @Test
  void reorderedMonitorsKeepTheirTimesAndReactions() {
    MonitorDefinition ignored = monitor(3, OnFail.IGNORE);
    isStartedWith(OFTEN, ignored);
    bench.pass(2000);
    bench.returned(2);
    redefine(ignored, OFTEN);
    assertThat(bench.pass(1000)).containsExactly(monitoring(3));
    bench.returned(3, "no answer");
    assertThat(bench.state("a").phase()).isEqualTo(Phase.STARTED);
    assertThat(bench.pass(1000)).containsExactly(monitoring(4));
    bench.returned(4, "no answer");
    assertThat(bench.state("a").phase()).isEqualTo(Phase.FAILED);
  }

  @Test
  void theFailureOfAMonitorThatIsRemovedWhileItRunsCounts() {
    isStartedWith(OFTEN);
    bench.pass(2000);
    assertThat(redefine()).isEmpty();
    assertThat(bench.returned(2, "no answer"))
        .containsExactly(failed("a", Operation.MONITOR, 1, "no answer"));
    assertThat(bench.state("a").phase()).isEqualTo(Phase.FAILED);
  }

  @Test
  void theTimeoutOfAMonitorThatIsRemovedWhileItRunsCounts() {
    isStartedWith(OFTEN);
    bench.pass(2000);
    redefine();
    assertThat(bench.pass(1000))
        .contains(failed("a", Operation.MONITOR, 1, "timed out after 1000 ms"));
  }

  @Test
  void aMonitorThatIsReplacedWhileItRunsDoesNotRunAgain() {
    isStartedWith(OFTEN);
    bench.pass(2000);
    redefine(SELDOM);
    bench.returned(2);
    assertThat(bench.wakesInMillis()).isEqualTo(59_000);
  }

  @Test
  void aRunningMonitorKeepsItsReactionAndTheNextRunHasTheNewOne() {
    isStartedWith(monitor(2, OnFail.IGNORE));
    bench.pass(2000);
    redefine(OFTEN);
    bench.returned(2, "no answer");
    assertThat(bench.state("a").phase()).isEqualTo(Phase.STARTED);
    assertThat(bench.pass(2000)).containsExactly(monitoring(3));
    redefine(monitor(2, OnFail.IGNORE));
    bench.returned(3, "no answer");
    assertThat(bench.state("a").phase()).isEqualTo(Phase.FAILED);
  }

  @Test
  void aMonitorThatChangesItsRoleFollowsIt() {
    isPromotableAndMonitoredAs(Role.UNPROMOTED);
    bench.isStarted(1, "a", 1);
    promote();
    bench.returned(2);
    isPromotableAndMonitoredAs(Role.PROMOTED);
    assertThat(bench.wakesInMillis()).isEqualTo(2000);
    isPromotableAndMonitoredAs(Role.UNPROMOTED);
    assertThat(bench.wakesInMillis()).isEqualTo(-1);
  }

  @Test
  void aMonitorThatIsAddedDuringARefusedPromotionRuns() {
    isPromotableAndMonitoredAs(Role.PROMOTED);
    bench.isStarted(1, "a", 1);
    promote();
    isPromotableAndMonitoredAs(Role.STARTED);
    bench.refused(2);
    assertThat(bench.wakesInMillis()).isEqualTo(2000);
  }

  @Test
  void aRefreshKeepsAMonitorThatIsDueTogetherWithOneOfAnEarlierActivation() {
    isStartedWith(OFTEN);
    bench.order(2, stop(2, "a"), start(2, "a", afterStop("a")));
    bench.returned(2);
    bench.returned(3);
    bench.services.manualOperations().refresh("a", bench.now());
    assertThat(bench.pass(0)).containsExactly(run(4, Operation.MONITOR, "a", 2, "recurring"));
  }

  @Test
  void aStepAtRestLooksAtNoDefinition() {
    isStartedWith(OFTEN);
    redefine(SELDOM);
    bench.lookups = 0;
    bench.pass(1000);
    bench.wakesInMillis();
    assertThat(bench.lookups).isZero();
  }
}
