package io.pacekeeper.core.controller.resources;

import static io.pacekeeper.core.controller.resources.LocalResourcesBench.failed;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.monitor;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.run;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.start;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.stop;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.stopped;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What administrators have a node do by hand, and that none of it starts anything. */
class ManualOperationsTest {
  private final LocalResourcesBench bench = new LocalResourcesBench();
  private final ManualOperations manualOperations = bench.services.manualOperations();

  @BeforeEach
  void oneResourceIsMonitoredEachTenSeconds() {
    bench.define(LocalResourcesBench.resource("a", OnFail.BLOCK, monitor(10, OnFail.RESTART)));
  }

  private ManualOperations.@Nullable Result runByHand(String operation, String resource) {
    return bench.runByHand("r1", operation, resource);
  }

  private static ManualOperations.Result done(String text) {
    return new ManualOperations.Result(true, text);
  }

  private static ManualOperations.Result notDone(String text) {
    return new ManualOperations.Result(false, text);
  }

  /** A stop of the resource fails, so that it is blocked. */
  private void isBlocked() {
    bench.isStarted(1, "a", 1);
    bench.order(2, stop(2, "a"));
    bench.returned(2, "busy");
    assertThat(bench.state("a").phase()).isEqualTo(Phase.BLOCKED);
  }

  @Test
  void aCleanupForgetsTheFailedStartAndLeavesItPossiblyActive() {
    bench.order(1, start(1, "a"));
    bench.returned(1, "no disk");
    bench.services.takeChanged();

    assertThat(manualOperations.cleanup("a", false))
        .isEqualTo(done("forgot the failures of a (banned)"));
    assertThat(bench.state("a"))
        .as("it may be active until its stop has succeeded")
        .isEqualTo(new ResourceState(Phase.FAILED, token(1), 0, null));
    assertThat(bench.services.takeChanged()).as("so that it is reported").isTrue();
    assertThat(bench.pass(0)).as("nothing is done without an order").isEmpty();
  }

  @Test
  void aCleanupOfAllNamesThoseThatHadFailed() {
    bench.isStarted(1, "a", 1);
    bench.serviceFailed("a", 1, "it broke");
    bench.isStarted(2, "b", 2);

    assertThat(manualOperations.cleanup(null, false))
        .isEqualTo(done("forgot the failures of a (1)"));
    bench.services.takeChanged();
    assertThat(manualOperations.cleanup(null, false))
        .isEqualTo(done("there was no failure to forget"));
    assertThat(manualOperations.cleanup("c", false))
        .isEqualTo(done("there was no failure to forget"));
    assertThat(bench.services.takeChanged()).isFalse();
  }

  @Test
  void aFailedStopIsRepeatedOnlyByTheNextOrder() {
    isBlocked();
    assertThat(bench.order(3, start(3, "a"))).as("blocked").isEmpty();

    assertThat(manualOperations.cleanup("a", false))
        .isEqualTo(done("forgot the failures of a (banned); the cluster may try again to stop a"));
    assertThat(bench.services.isArmed()).isTrue();
    assertThat(bench.pass(1000)).isEmpty();
    assertThat(bench.order(4, start(4, "a"))).as("a start without a stop starts nothing").isEmpty();
    assertThat(bench.order(5, stop(5, "a")))
        .containsExactly(
            new Effect.RevokeActivation("a", token(1)), run(3, Operation.STOP, "a", 1, "halt"));
    assertThat(bench.returned(3)).containsExactly(stopped("a", 0));
    assertThat(bench.services.isArmed()).isFalse();
  }

  @Test
  void aStopThatTheNodeWantedOfABlockedResourceFollowsTheCleanup() {
    isBlocked();
    bench.services.stopAll("the lease ends");
    assertThat(bench.pass(1000)).isEmpty();

    manualOperations.cleanup("a", false);

    assertThat(bench.pass(1)).contains(run(3, Operation.STOP, "a", 1, "the lease ends"));
  }

  @Test
  void aResourceWhoseOperationHangsStaysBlocked() {
    bench.isStarted(1, "a", 1);
    bench.order(2, stop(2, "a"));
    bench.pass(3000);
    assertThat(bench.state("a").phase()).isEqualTo(Phase.BLOCKED);

    assertThat(manualOperations.cleanup("a", false))
        .isEqualTo(
            notDone(
                "there was no failure to forget; an operation has not returned yet of a, which"
                    + " stays blocked until it has"));
    assertThat(bench.state("a").failcount()).isEqualTo(Score.INFINITY);
    bench.returned(2);
    assertThat(manualOperations.cleanup("a", false).done()).isTrue();
    assertThat(bench.state("a").phase()).isEqualTo(Phase.FAILED);
  }

  @Test
  void aRefreshHasTheMonitorRunNowAndThenAtItsIntervalAgain() {
    bench.isStarted(1, "a", 1);
    bench.pass(4000);

    assertThat(manualOperations.refresh("a", bench.now()))
        .isEqualTo(done("there was no failure to forget; monitors now a"));
    assertThat(bench.pass(0)).containsExactly(run(2, Operation.MONITOR, "a", 1, "recurring"));
    assertThat(manualOperations.refresh(null, bench.now()).done()).as("while it runs").isTrue();
    bench.returned(2);
    assertThat(bench.pass(9999)).isEmpty();
    assertThat(bench.pass(1)).containsExactly(run(3, Operation.MONITOR, "a", 1, "recurring"));
  }

  @Test
  void aMonitorByHandTellsWhatItFoundAndCountsNothing() {
    bench.isStarted(1, "a", 1);

    assertThat(runByHand("monitor", "a")).isNull();
    assertThat(bench.drained()).containsExactly(run(2, Operation.MONITOR, "a", 1, "by hand"));
    bench.pass(20);
    assertThat(bench.returned(2, "monitor returned false")).isEmpty();
    assertThat(manualOperations.takeResults())
        .isEqualTo(
            Map.of("r1", notDone("monitor of a failed after 20 ms: monitor returned false")));
    assertThat(bench.state("a")).isEqualTo(new ResourceState(Phase.STARTED, token(1), 0, null));

    runByHand("monitor", "a");
    bench.returned(3);
    assertThat(manualOperations.takeResults())
        .isEqualTo(Map.of("r1", done("monitor of a succeeded after 0 ms")));
  }

  @Test
  void aMonitorByHandThatHangsIsAFailedStopAsAnyOther() {
    bench.isStarted(1, "a", 1);
    runByHand("monitor", "a");
    bench.pass(999);
    bench.drained();
    assertThat(bench.pass(1)).containsExactly(new Effect.InterruptOperation(2));
    assertThat(bench.state("a").failcount()).isZero();
    String hangs = "its monitor did not return when interrupted";
    assertThat(bench.pass(3000)).containsExactly(failed("a", Operation.STOP, 1, hangs));
    assertThat(manualOperations.takeResults())
        .isEqualTo(Map.of("r1", notDone("stop of a failed after 0 ms: " + hangs)));
    bench.returned(2);
    assertThat(bench.state("a").phase()).isEqualTo(Phase.BLOCKED);
  }

  @Test
  void aStopByHandDropsTheStartThatWasOrderedAndMakesRoomForANewOne() {
    bench.isStarted(1, "a", 1);

    assertThat(runByHand("stop", "a")).isNull();
    assertThat(bench.pass(0))
        .containsExactly(
            new Effect.RevokeActivation("a", token(1)),
            run(2, Operation.STOP, "a", 1, "asked for by ann"));
    assertThat(bench.state("a").phase()).isEqualTo(Phase.STOPPING);
    assertThat(bench.returned(2)).containsExactly(stopped("a", 0));
    assertThat(manualOperations.takeResults())
        .isEqualTo(Map.of("r1", done("stop of a succeeded after 0 ms")));
    assertThat(bench.order(2, start(1, "a"))).as("an old start does not run again").isEmpty();
    assertThat(bench.order(3, start(3, "a")))
        .containsExactly(run(3, Operation.START, "a", 3, "go"));
  }

  @Test
  void aStopByHandInterruptsAMonitor() {
    bench.isStarted(1, "a", 1);
    bench.pass(10_000);
    runByHand("stop", "a");
    assertThat(bench.pass(0)).containsExactly(new Effect.InterruptOperation(2));
    assertThat(bench.returned(2, "interrupted"))
        .containsExactly(
            new Effect.RevokeActivation("a", token(1)),
            run(3, Operation.STOP, "a", 1, "asked for by ann"));
  }

  @Test
  void aStopByHandThatFailsIsAFailedStop() {
    bench.isStarted(1, "a", 1);
    runByHand("stop", "a");
    bench.pass(0);
    assertThat(bench.returned(2, "busy")).containsExactly(failed("a", Operation.STOP, 1, "busy"));
    assertThat(manualOperations.takeResults())
        .isEqualTo(Map.of("r1", notDone("stop of a failed after 0 ms: busy")));
    assertThat(runByHand("stop", "a"))
        .isEqualTo(notDone("a stop of a has failed, and nothing more is done before a cleanup"));
  }

  @Test
  void nothingIsStartedByHand() {
    bench.isStarted(1, "a", 1);
    assertThat(runByHand("start", "a"))
        .isEqualTo(notDone("only monitor and stop can be run by hand, not 'start'"));
    assertThat(runByHand("start", "b")).isEqualTo(notDone("b is not active here"));
    assertThat(bench.pass(0)).isEmpty();
  }

  @Test
  void manualOperationsLeaveInactiveResourcesAlone() {
    assertThat(runByHand("monitor", "a")).isEqualTo(done("a is not active here"));
    assertThat(runByHand("stop", "a")).isEqualTo(notDone("a is not active here"));
    bench.order(1, start(1, "a"));
    String running = "an operation of a is running; try again when it is done";
    assertThat(runByHand("stop", "a")).isEqualTo(notDone(running));
    bench.returned(1);
    bench.mayBegin = false;
    assertThat(runByHand("monitor", "a"))
        .isEqualTo(
            notDone(
                "the node cannot start an operation now: it is cut off, or its lease is about to"
                    + " end"));
    assertThat(List.copyOf(bench.drained())).isEmpty();
  }
}
