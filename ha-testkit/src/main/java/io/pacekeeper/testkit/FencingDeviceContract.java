package io.pacekeeper.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests that a {@link FencingDevice} does what the cluster relies on. Extend this class in your
 * tests and implement its methods; JUnit runs the inherited tests. Each test starts with a new
 * device and a host that is on.
 */
public abstract class FencingDeviceContract {
  /** How much longer than its timeout a call may take. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  /** Creates a working device. */
  protected abstract FencingDevice newDevice() throws Exception;

  /** Returns the node to switch off, with its port at the device. */
  protected abstract FencingTarget target();

  /** Returns a target that the device does not know. */
  protected abstract FencingTarget unknownTarget();

  /** Returns whether the host of {@link #target} is off. Do not ask the device for this. */
  protected abstract boolean isOff();

  /** Returns how often the host of {@link #target} lost power. Do not ask the device for this. */
  protected abstract int timesSwitchedOff();

  /** Makes the hardware or service behind the device stop answering. */
  protected abstract void silence() throws Exception;

  @Test
  void aHostThatWasSwitchedOffIsOffWhenTheDeviceSaysSo() throws Exception {
    assertTrue(newDevice().off(target()).isSuccess());
    assertTrue(isOff(), "the host is off");
  }

  @Test
  void aHostThatIsOffIsSwitchedOffOnceMoreWithSuccess() throws Exception {
    FencingDevice device = newDevice();
    device.off(target());
    assertTrue(device.off(target()).isSuccess());
    assertTrue(isOff(), "the host is off");
  }

  @Test
  void aHostThatWasRebootedWasOff() throws Exception {
    assertTrue(newDevice().reboot(target()).isSuccess());
    assertEquals(1, timesSwitchedOff(), "times that the host lost its power");
  }

  @Test
  void aHostThatTheDeviceDoesNotKnowIsNoSuccess() throws Exception {
    FencingDevice device = newDevice();
    FencingResult result;
    try {
      result = device.off(unknownTarget());
    } catch (Exception e) {
      result = FencingResult.failed(e.toString());
    }
    assertFalse(result.isSuccess(), "a success for a host that the device does not know");
  }

  @Test
  void theStatusNeverContradictsTheHost() throws Exception {
    FencingDevice device = newDevice();
    assertNotEquals(PowerState.OFF, device.status(target()), "of a host that has power");
    device.off(target());
    assertNotEquals(PowerState.ON, device.status(target()), "of a host that is off");
  }

  @Test
  void aDeviceThatWorksSaysSo() throws Exception {
    assertTrue(newDevice().monitor(target().timeout()).isSuccess());
  }

  @Test
  void aDeviceThatGetsNoAnswerSaysNoSuccessAndReturns() throws Exception {
    FencingDevice device = newDevice();
    silence();
    Duration timeout = Duration.ofSeconds(1);
    FencingTarget hurried = new FencingTarget(target().node(), target().port(), timeout);
    FencingResult result =
        assertTimeoutPreemptively(
            timeout.plus(GRACE), () -> interrupted(device, hurried), "it returned");
    assertFalse(result.isSuccess(), "a success without an answer");
    assertFalse(isOff(), "the host is off");
  }

  /** Calls a device as the runtime does: interrupts it at its timeout. */
  private static FencingResult interrupted(FencingDevice device, FencingTarget target) {
    Thread caller = Thread.currentThread();
    Thread alarm =
        new Thread(() -> {
          try {
            caller.join(target.timeout().toMillis());
          } catch (InterruptedException e) {
            return; // It has returned in time.
          }
          caller.interrupt();
        });
    alarm.start();
    try {
      return device.off(target);
    } catch (Exception e) {
      return FencingResult.failed(e.toString());
    } finally {
      alarm.interrupt();
    }
  }
}
