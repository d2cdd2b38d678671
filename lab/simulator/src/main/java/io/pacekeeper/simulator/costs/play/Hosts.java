package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.simulator.costs.tally.Family;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hosts of a play: their JVMs, their network, their fencing device and their supervisors. */
final class Hosts {
  /** The kit reports a halt only by this message. */
  private static final Pattern HALT = Pattern.compile("(\\S+) would have halted.*");

  private static final int SECONDS_AFTER_HALT = 30;
  private static final int SECONDS_OF_REBOOT = 90;
  private static final int SECONDS_OF_DEPLOYMENT = 10;

  private final Stage stage;
  private final TestCluster cluster;
  private final Timeline time;
  private final Faults faults;
  private final Application application;

  /** A node is listed once for each reason that keeps it down. */
  private final List<String> heldDown = new ArrayList<>();

  Hosts(Stage stage, Application application) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.time = stage.time();
    this.faults = stage.faults();
    this.application = application;
  }

  void start() {
    Iterator<String> names = cluster.nodes().iterator();
    cluster.start(builder -> configure(builder, names.next()));
  }

  private void configure(NodeBuilder<?> builder, String node) {
    if (stage.draw().device()) {
      builder.fencingDevice(
          FencingDeviceDefinition.builder("power").build(), target -> reboot(target.node()));
    }
    application.declare(builder, node);
  }

  private FencingResult reboot(String node) {
    stage.accounts().pay(Family.DEVICE, null);
    stage.accounts().lost(node);
    // Only the thread of the play may kill a node, which it does within a second.
    time.after(0, () -> crash(node, SECONDS_OF_REBOOT));
    return FencingResult.succeeded();
  }

  /** Runs a step of the play, and books a halt or an exception as a cost. */
  void attempt(Runnable step) {
    try {
      step.run();
    } catch (AssertionError | RuntimeException e) {
      String line = Objects.toString(e.getMessage(), e.toString()).lines().findFirst().orElse("");
      time.event("!! " + line);
      Matcher halt = HALT.matcher(line);
      stage.accounts().pay(halt.matches() ? Family.HALTS : Family.ERRORS, null);
      if (halt.matches()) {
        takeDown(halt.group(1), SECONDS_AFTER_HALT, () -> {});
      }
    }
  }

  void crash(String node, int seconds) {
    takeDown(node, seconds, () -> cluster.crash(node));
  }

  void shutDown(String node, int seconds) {
    takeDown(node, seconds, () -> cluster.node(node).close());
  }

  private void takeDown(String node, int seconds, Runnable endJvm) {
    time.event(">> " + node + " goes down for " + seconds + " s");
    heldDown.add(node);
    // A restart waits for the join, so it needs the store.
    time.after(seconds, () -> time.when(() -> !faults.cut.contains(node), () -> release(node)));
    if (faults.down.add(node)) {
      endJvm.run();
    }
    stage.accounts().lost(node);
    // The kit reports a halt during a shutdown only when time passes.
    attempt(() -> cluster.advance(Duration.ZERO));
  }

  private void release(String node) {
    heldDown.remove(node);
    if (!heldDown.contains(node)) {
      time.event(">> " + node + " starts");
      faults.down.remove(node);
      cluster.restart(node, builder -> configure(builder, node));
    }
  }

  /** Restarts the nodes in turn, each when all are up and connected. */
  void rollOut(List<String> nodes, int pause) {
    if (!nodes.isEmpty()) {
      time.when(
          () -> faults.down.isEmpty() && faults.cut.isEmpty(),
          () -> {
            shutDown(nodes.get(0), SECONDS_OF_DEPLOYMENT);
            time.after(
                SECONDS_OF_DEPLOYMENT + pause,
                () -> rollOut(nodes.subList(1, nodes.size()), pause));
          });
    }
  }

  void cut(String node, int seconds, Consumer<String> how) {
    faults.cut.add(node);
    if (!faults.down.contains(node)) {
      how.accept(node);
    }
    time.after(
        seconds,
        () -> {
          time.event(">> " + node + " is connected");
          faults.cut.remove(node);
          if (!faults.cut.contains(node) && !faults.down.contains(node)) {
            cluster.reconnect(node);
          }
        });
  }

  void standBy(String node, int seconds) {
    whenStoreIsUp(() -> {
      time.after(
          seconds,
          () ->
              whenStoreIsUp(() -> {
                time.event(">> " + node + " ends its standby");
                faults.standby.remove(node);
                cluster.admin().endStandby(node).apply();
              }));
      faults.standby.add(node);
      cluster.admin().standby(node).apply();
    });
  }

  private void whenStoreIsUp(Runnable command) {
    time.when(() -> faults.cut.size() < stage.draw().nodes(), command);
  }
}
