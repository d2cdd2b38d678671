package io.pacekeeper.core.fencing;

import static io.pacekeeper.core.fencing.FencingBench.device;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.document.FencingDocument.LeftOff;
import org.junit.jupiter.api.Test;

/** How a reboot goes with devices that lack an action. Each has a timeout of 10 s. */
class DeviceActionsTest {
  private static final DeviceActions OFF = new DeviceActions(false, false);
  private static final DeviceActions OFF_AND_ON = new DeviceActions(false, true);

  private static FencingBench strips(DeviceActions a, DeviceActions b) {
    return new FencingBench(device("a"), device("b"))
        .topology(FencingTopology.forNode("n1").level("a", "b"))
        .actions("a", a)
        .actions("b", b)
        .fence("n1");
  }

  @Test
  void aDeviceWithOnGetsOffTheConfirmationAndOn() {
    FencingBench bench = new FencingBench(device("vms")).actions("vms", OFF_AND_ON).fence("n1");
    assertThat(bench.calls()).containsExactly("vms OFF n1");
    assertThat(bench.stored("n1").switching().lasts())
        .as("the mark covers off and on")
        .isGreaterThan(ofSeconds(22));

    bench.succeed();

    assertThat(bench.confirmed.get("n1").leftOff()).isEqualTo(LeftOff.NO);
    assertThat(bench.calls()).containsExactly("vms ON n1");
  }

  @Test
  void devicesWithoutOnGetOnlyOffInALevelOfSeveralToo() {
    FencingBench bench = strips(OFF, OFF).succeed().succeed();

    assertThat(bench.calls()).isEmpty();
    assertThat(bench.stored("n1").attempts()).isEmpty();
    assertThat(bench.confirmed.get("n1").leftOff()).isEqualTo(LeftOff.YES);
  }

  @Test
  void aHostMayBeOffIfOnlyOneOfItsDevicesHasOn() {
    FencingBench bench = strips(OFF, OFF_AND_ON).succeed().succeed();

    assertThat(bench.calls()).containsExactly("b ON n1");
    assertThat(bench.confirmed.get("n1").leftOff()).isEqualTo(LeftOff.MAYBE);
  }

  @Test
  void aLevelThatFailsHalfwayStoresThatTheHostMayBeOff() {
    FencingBench bench = strips(OFF, OFF).succeed().fail();

    assertThat(bench.calls()).isEmpty();
    assertThat(bench.stored("n1").unfinishedReboot("n1.1").device()).isEqualTo("a");
  }

  @Test
  void aLevelThatHasCutNothingLeavesNoHostOff() {
    assertThat(strips(OFF, OFF).fail().stored("n1").unfinishedReboot("n1.1")).isNull();
  }

  @Test
  void aHostMayBeOffIfAnotherDeviceHasNotFinishedItsReboot() {
    FencingBench bench = new FencingBench(device("a"), device("b")).fence("n1");

    bench.answer(FencingResult.unknown("it was interrupted")).succeed();

    assertThat(bench.confirmed.get("n1").leftOff()).isEqualTo(LeftOff.MAYBE);
  }

  @Test
  void aLaterRebootOfTheSameDeviceRestoresThePower() {
    FencingBench bench = new FencingBench(device("a")).fence("n1");

    bench.answer(FencingResult.unknown("it was interrupted")).passUntilCalled();

    assertThat(bench.succeed().confirmed.get("n1").leftOff()).isEqualTo(LeftOff.NO);
  }
}
