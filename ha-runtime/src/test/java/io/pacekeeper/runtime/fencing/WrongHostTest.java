package io.pacekeeper.runtime.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A call succeeds only if that says something about the host of its node. */
@Timeout(30)
class WrongHostTest {
  @AutoClose private final DeviceCalls calls = new DeviceCalls("shop", 4, Duration.ofMillis(100));
  private final List<Input> news = new CopyOnWriteArrayList<>();

  /** Each of these devices reports success for any node. */
  private record Device(Optional<String> fixedHost, boolean isHeuristic) implements FencingDevice {
    @Override
    public FencingResult off(FencingTarget target) {
      return FencingResult.succeeded();
    }
  }

  /** An agent whose metadata cannot be read. */
  private static final class Silent implements FencingDevice {
    @Override
    public FencingResult off(FencingTarget target) {
      return FencingResult.succeeded();
    }

    @Override
    public Optional<String> fixedHost() {
      throw new IllegalArgumentException("the agent does not answer");
    }
  }

  private final FencingSettings settings =
      new FencingSettings(
          FencingDefinition.of(
              List.of(
                  FencingDeviceDefinition.builder("unchecked").build(),
                  FencingDeviceDefinition.builder("single").hosts("node1").build(),
                  FencingDeviceDefinition.builder("strip").hosts("node1", "node2").build(),
                  FencingDeviceDefinition.builder("ping").build()),
              List.of()),
          Map.of(
              "unchecked", new Device(Optional.of("192.0.2.1"), false),
              "single", new Device(Optional.empty(), false),
              "strip", new Device(Optional.empty(), false),
              "ping", new Device(Optional.empty(), true)),
          4);
  private final DeviceMonitors monitors =
      new DeviceMonitors("node9", settings, calls, event -> {}, news::add);
  private final ThreadedFencer fencer = new ThreadedFencer(settings, calls, monitors, () -> true);

  @Test
  void aFixedDeviceThatWasStoredForEveryNodeConfirmsNoneAndIsReported() {
    assertThat(off("node2", "unchecked").detail()).contains("always switches the same host");

    monitors.begin();
    await().until(() -> !news.isEmpty());
    assertThat(news).singleElement().asString().contains("unchecked always switches the same host");
  }

  @Test
  void aDeviceThatCannotBeCheckedConfirmsNothingAndIsReported() {
    FencingSettings own =
        new FencingSettings(
            FencingDefinition.of(
                List.of(FencingDeviceDefinition.builder("silent").hosts("node1").build()),
                List.of()),
            Map.of("silent", new Silent()),
            4);
    DeviceMonitors checks = new DeviceMonitors("node9", own, calls, event -> {}, news::add);
    checks.begin();

    await().until(() -> !news.isEmpty());
    assertThat(news).singleElement().asString().contains("the agent does not answer");
    assertThat(off(new ThreadedFencer(own, calls, checks, () -> true), "node1", "silent").detail())
        .contains("the agent does not answer");
  }

  @Test
  void aDeviceWhoseMetadataHangsDoesNotDelayTheOthers() throws InterruptedException {
    CountDownLatch asked = new CountDownLatch(1);
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    monitors.add(
        FencingDeviceDefinition.builder("hanging").build(),
        new FencingDevice() {
          @Override
          public FencingResult off(FencingTarget target) {
            return FencingResult.succeeded();
          }

          @Override
          public boolean monitorsEachHost() {
            asked.countDown();
            return answer.join();
          }
        });
    try {
      asked.await();
      assertThat(CompletableFuture.supplyAsync(() -> off("node1", "strip").isSuccess()))
          .succeedsWithin(Duration.ofSeconds(10))
          .isEqualTo(true);
    } finally {
      answer.complete(false);
    }
  }

  @Test
  void codeThatWasDeclaredForOneNodeIsNotCalledForAnother() {
    assertThat(off("node1", "single").isSuccess()).isTrue();
    assertThat(off("node2", "single").detail()).contains("has declared single only for node1");
    assertThat(off("node3", "strip").isSuccess()).as("a node that an upgrade adds").isTrue();
  }

  @Test
  void aHeuristicSucceedsOnlyInALevelWithADeviceThatSwitches() {
    assertThat(off("node1", "ping").detail()).contains("ping cannot switch a host off");
    assertThat(off("node1", "ping", "strip").isSuccess()).isTrue();
  }

  private FencingResult off(String node, String... level) {
    return off(fencer, node, level);
  }

  /** Calls the first device of a level. */
  private static FencingResult off(ThreadedFencer fencer, String node, String... level) {
    CompletableFuture<Input> answer = new CompletableFuture<>();
    fencer.fence(
        new FencingCall(
            1,
            level[0],
            FencingAction.OFF,
            node,
            "i1",
            node,
            Duration.ofSeconds(20),
            List.of(level)),
        answer::complete);
    return ((Input.Fenced) answer.join()).result();
  }
}
