package io.pacekeeper.core.fencing;

import static io.pacekeeper.core.fencing.FencingBench.device;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.Scope;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What follows when a reboot takes longer than its timeout of 10 s. */
class SlowRebootTest {
  private static FencingBench timeOut(FencingBench bench) {
    bench
        .pass(bench.onlyCall().timeout().minusMillis(500))
        .answer(FencingResult.unknown("it was killed"));
    bench.passUntilCalled();
    return bench;
  }

  private static FencingBench switchedOff(int attempts) {
    FencingBench bench =
        timeOut(new FencingBench(device("vms").attempts(attempts)).agents().fence("n1"));
    bench.succeed().leaveAlone("n1");
    return bench;
  }

  @Test
  void theNextRebootOfAnAgentIsOffTheConfirmationAndOn() {
    FencingBench bench = new FencingBench(device("vms")).agents().fence("n1");
    assertThat(bench.calls()).containsExactly("vms REBOOT n1");

    assertThat(timeOut(bench).calls()).containsExactly("vms OFF n1");
    assertThat(bench.stored("n1").switching().lasts())
        .as("the mark covers off and on")
        .isGreaterThan(ofSeconds(22));
    bench.succeed();
    assertThat(bench.confirmed).containsOnlyKeys("n1");
    assertThat(bench.calls()).containsExactly("vms ON n1");
  }

  @Test
  void anotherDeviceRebootsAgain() {
    assertThat(timeOut(new FencingBench(device("vms")).fence("n1")).calls())
        .containsExactly("vms REBOOT n1");
  }

  @Test
  void anAgentThatAnswersInTimeRebootsAgain() {
    FencingBench bench = new FencingBench(device("vms")).agents().fence("n1");
    bench.answer(FencingResult.unknown("it was interrupted")).passUntilCalled();

    assertThat(bench.calls()).containsExactly("vms REBOOT n1");
    assertThat(bench.told).noneMatch(line -> line.contains("raise"));
  }

  @Test
  void theNextDcKnowsOfTheTimeoutButTheNextLossBeginsWithAReboot() {
    FencingBench bench = timeOut(new FencingBench(device("vms")).agents().fence("n1"));
    bench.anotherDc("next", 8);
    bench.removePendingCalls();
    assertThat(bench.step().calls()).containsExactly("vms OFF n1");

    bench.succeed().succeed().fence("n1", "n1.2", Scope.PROCESS, Duration.ZERO);
    assertThat(bench.calls()).containsExactly("vms REBOOT n1");
  }

  @Test
  void aFailedOnIsRepeatedUpToTheAttemptsOfTheDevice() {
    FencingBench bench = switchedOff(3);
    for (int repeat = 0; repeat < 2; repeat++) {
      assertThat(bench.fail().passUntilCalled()).isEqualTo(ofSeconds(1));
      assertThat(bench.calls()).containsExactly("vms ON n1");
      assertThat(bench.told).noneMatch(line -> line.contains("may be off"));
    }

    assertThat(bench.fail().pass(ofSeconds(60)).calls()).isEmpty();
    assertThat(bench.told).last().asString().contains("its host may be off");
  }

  @Test
  void anotherNodeDoesNotTakeTheDeviceBetweenTwoAttemptsToSwitchOn() {
    FencingBench bench = switchedOff(2).fence("n2");

    bench.fail().passUntilCalled();
    assertThat(bench.calls()).containsExactly("vms ON n1");
    assertThat(bench.succeed().calls()).containsExactly("vms REBOOT n2");
  }

  @Test
  void theAttemptsToSwitchOnShareTheTimeoutThatTheMarkCovers() {
    FencingBench bench = switchedOff(3);
    bench.pass(ofSeconds(4)).fail().passUntilCalled();
    assertThat(bench.onlyCall().timeout()).isEqualTo(ofSeconds(5));

    assertThat(bench.pass(ofSeconds(3)).fail().pass(ofSeconds(60)).calls()).isEmpty();
  }

  @Test
  void aFailedOnIsStoredAsAHostThatMayBeOff() {
    FencingBench bench =
        timeOut(new FencingBench(device("vms")).agents().fence("n1")).fail().fail();

    Attempt last = bench.stored("n1").lastAttempt("n1.1");
    assertThat(last.action()).isEqualTo(FencingAction.ON);
    assertThat(last.detail()).isEqualTo("no; the host may be off");
  }

  @Test
  void aTimeoutNamesTheSettingThatHolds() {
    FencingBench own = timeOut(new FencingBench(device("vms")).fence("n1"));
    FencingBench usual =
        timeOut(new FencingBench(device("vms").timeout(Duration.ZERO)).fence("n1"));

    assertThat(own.stored("n1").attempts().get(0).detail())
        .isEqualTo(
            "it was killed; if the device needs longer than 10s, raise the timeout(...) of its FencingDeviceDefinition");
    assertThat(usual.told)
        .anyMatch(line -> line.endsWith("raise the cluster property stonith-timeout"));
  }
}
