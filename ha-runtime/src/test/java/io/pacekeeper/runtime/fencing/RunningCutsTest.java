package io.pacekeeper.runtime.fencing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.fencing.FencingCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;

class RunningCutsTest {
  private final RunningCuts cuts = new RunningCuts();

  private static FencingCall call(FencingAction action) {
    return new FencingCall(
        1, "ipmi", action, "node1", "i1", "7", Duration.ofMinutes(1), List.of("ipmi"));
  }

  /** Repeated, because the interrupt and the end of the off race to wake the waiting thread. */
  @RepeatedTest(30)
  void anOnThatTimesOutJustBeforeTheOffReturnsDoesNotBegin() throws Exception {
    FutureTask<FencingResult> on =
        new FutureTask<>(() -> cuts.inTurn(call(FencingAction.ON), FencingResult::succeeded));

    cuts.inTurn(
        call(FencingAction.OFF),
        () -> {
          Thread waiting = Thread.ofPlatform().daemon().start(on);
          await()
              .pollInterval(Duration.ofMillis(1))
              .until(() -> waiting.getState() == Thread.State.WAITING);
          waiting.interrupt();
          return FencingResult.succeeded();
        });

    assertThatThrownBy(() -> on.get(20, TimeUnit.SECONDS))
        .hasCauseInstanceOf(InterruptedException.class);
  }
}
