package io.pacekeeper.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult.Outcome;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.testkit.time.ProcessTimeline;
import io.pacekeeper.testkit.time.SkewedClock;
import io.pacekeeper.testkit.time.VirtualTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedFencerTest {
  private final SeededRandom random = new SeededRandom(1);
  private final VirtualTimeline queue = new VirtualTimeline();
  private final ProcessTimeline process = new ProcessTimeline(queue);
  private final DeviceBehaviour behaviour = new DeviceBehaviour(random);
  private final List<String> log = new ArrayList<>();
  private final SimulatedPower power =
      new SimulatedPower(queue, call -> log.add("off " + call.node()), happening -> {});
  private boolean mayBegin = true;
  private final SimulatedFencer fencer =
      new SimulatedFencer(
          "node9/1",
          process,
          new SkewedClock(queue::nanos, 0, 1, Instant.EPOCH),
          () -> mayBegin,
          new SimulatedFencer.Devices(queue, behaviour, power, happening -> {}));

  private static FencingCall call(FencingAction action) {
    return new FencingCall(
        1, "ipmi", action, "node1", "i1", "node1", Duration.ofSeconds(60), List.of("ipmi"));
  }

  private void hear(Input input) {
    log.add(((Input.Fenced) input).result().outcome().toString());
  }

  private List<String> run(FencingCall call) {
    fencer.fence(call, this::hear);
    runForMinutes();
    return log;
  }

  private void runForMinutes() {
    long end = queue.nanos() + Duration.ofMinutes(5).toNanos();
    while (queue.runNext(end)) {}
  }

  @Test
  void aHostIsOffBeforeTheDeviceSaysSo() {
    assertThat(run(call(FencingAction.REBOOT))).containsExactly("off node1", "SUCCEEDED");
  }

  private FencingCall rebootUntilOff() {
    power.attend(false);
    FencingCall call = call(FencingAction.REBOOT);
    fencer.fence(call, this::hear);
    while (power.isOn("node1") && queue.runNext(call.timeout().toNanos())) {}
    assertThat(power.isOn("node1")).isFalse();
    return call;
  }

  @Test
  void aRebootEndsWithPower() {
    rebootUntilOff();
    runForMinutes();
    assertThat(power.isOn("node1")).isTrue();
  }

  @Test
  void aRebootWhoseCallerEndsLeavesTheHostOff() {
    rebootUntilOff();
    process.end();
    runForMinutes();
    assertThat(power.isOn("node1")).isFalse();
  }

  @Test
  void aHostIsSwitchedOnWithoutALease() {
    power.attend(false);
    run(call(FencingAction.OFF));
    mayBegin = false;
    run(call(FencingAction.ON));
    assertThat(power.isOn("node1")).isTrue();
  }

  @Test
  void aHostWithTwoSuppliesRunsUntilBothAreOff() {
    List<String> level = List.of("a", "b");
    for (String device : level) {
      run(
          new FencingCall(
              1, device, FencingAction.OFF, "node1", "i1", "node1", Duration.ofSeconds(60), level));
    }
    assertThat(log).containsExactly("SUCCEEDED", "off node1", "SUCCEEDED");
  }

  @Test
  void aHostStartsItsJvmOnlyWhenItHasPower() {
    SimulatedCluster cluster = new SimulatedCluster(SimulationOptions.USUAL, random);
    cluster.power().switchOff(call(FencingAction.OFF));
    cluster.node("node1").start();
    cluster.node("node1").startTwin();
    assertThat(cluster.processes()).isEmpty();
    cluster.power().restore("node1");
    cluster.runFor(Duration.ofNanos(1));
    assertThat(cluster.processes()).hasSize(1);
  }

  @Test
  void whatOnlyAsksSwitchesNobodyOff() {
    assertThat(run(call(FencingAction.STATUS))).containsExactly("SUCCEEDED");
  }

  @Test
  void aDeviceThatFailsHangsOrLiesSwitchesNobodyOff() {
    behaviour.misbehave(1, 0, 0);
    assertThat(run(call(FencingAction.OFF))).containsExactly(Outcome.FAILED.name());
    log.clear();
    behaviour.misbehave(0, 1, 0);
    assertThat(run(call(FencingAction.OFF))).containsExactly(Outcome.UNKNOWN.name());
    log.clear();
    behaviour.misbehave(0, 0, 1);
    assertThat(run(call(FencingAction.OFF))).containsExactly(Outcome.SUCCEEDED.name());
  }

  @Test
  void nobodyIsSwitchedOffWithoutALease() {
    mayBegin = false;
    assertThat(run(call(FencingAction.OFF))).containsExactly(Outcome.FAILED.name());
  }

  @Test
  void aDeviceGoesOnThoughWhoAskedIsGone() {
    fencer.fence(call(FencingAction.OFF), this::hear);
    queue.runNext(queue.nanos() + 1_000_000);
    process.end();
    runForMinutes();
    assertThat(log).containsExactly("off node1");
  }
}
