package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.testkit.ScriptedFencingDevice;
import io.pacekeeper.testkit.ScriptedFencingDevice.Course;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the default action does with each kind of device, and what the status says afterwards. */
class RebootTest {
  private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
  private volatile FencingResult answer = FencingResult.succeeded();

  private class WithOn implements FencingDevice {
    @Override
    public FencingResult off(FencingTarget target) {
      return called("off");
    }

    @Override
    public FencingResult on(FencingTarget target) {
      return called("on");
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aDeviceWithOnSwitchesTheHostOnAgain() {
    ClusterStatus status = loseNode2(new WithOn() {});

    assertThat(calls).containsExactly("off", "on");
    assertThat(status.warnings()).isEmpty();
  }

  @Test
  void aDeviceWithItsOwnRebootGetsOnlyThat() {
    ClusterStatus status =
        loseNode2(
            new WithOn() {
              @Override
              public FencingResult reboot(FencingTarget target) {
                return called("reboot");
              }
            });

    assertThat(calls).containsExactly("reboot");
    assertThat(status.warnings()).isEmpty();
  }

  @Test
  void afterADeviceWithoutOnTheRemedySaysThatTheHostIsOffUntilTheNodeIsBack() {
    ClusterStatus status = loseNode2(target -> called("off"));

    assertThat(calls).containsExactly("off");
    assertThat(events).noneMatch(ClusterEvent.FencingAttemptFailed.class::isInstance);
    assertThat(remedy(status)).startsWith("Its host is off, so switch it on");

    cluster.restart("node2");
    cluster.advance(ofMinutes(1));
    assertThat(cluster.node("node1").status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
  }

  @Test
  void theActionOffLeavesTheHostOffAndTheRemedySaysSo() {
    start(new WithOn());
    cluster.admin().setProperty("stonith-action", "off").apply();

    assertThat(remedy(loseNode2())).startsWith("Its host is off");
    assertThat(calls).containsExactly("off");
  }

  @Test
  void aFailedOnDoesNotHideThatOffHasFailed() {
    answer = FencingResult.failed("wrong password");

    assertThat(loseNode2(new WithOn()).warnings())
        .anyMatch(text -> text.contains("could not switch the host of node2 off (wrong password)"));
  }

  @Test
  void theExampleOfTheScriptedDeviceHoldsWithTheDefaultAction() {
    ScriptedFencingDevice power = new ScriptedFencingDevice().next(Course.FAIL, Course.SUCCEED);

    loseNode2(power);

    assertThat(power.calls()).containsExactly("REBOOT node2 node2", "REBOOT node2 node2");
    assertThat(power.isOff("node2")).isFalse();
  }

  private FencingResult called(String action) {
    calls.add(action);
    return answer;
  }

  private static String remedy(ClusterStatus status) {
    return status.diagnosis().orElseThrow().remedy();
  }

  private void start(FencingDevice device) {
    cluster.start(node ->
        node.resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
            .fencingDevice(FencingDeviceDefinition.builder("power").build(), device));
    cluster.awaitActive("ledger");
    cluster.node("node1").addListener(events::add);
  }

  private ClusterStatus loseNode2(FencingDevice device) {
    start(device);
    return loseNode2();
  }

  private ClusterStatus loseNode2() {
    cluster.crash("node2");
    cluster.advance(ofMinutes(1));
    return cluster.node("node1").status();
  }
}
