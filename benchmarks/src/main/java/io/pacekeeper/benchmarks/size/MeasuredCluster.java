package io.pacekeeper.benchmarks.size;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.controller.engine.MemoryCluster;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Production controllers in memory. Every node has the code of every resource. */
final class MeasuredCluster {
  private final MemoryCluster cluster = new MemoryCluster(new Stopwatch());
  private final Map<String, Integer> running = new HashMap<>();
  private final List<Controller> controllers = new ArrayList<>();
  private final int resources;

  /** The nanoseconds that each node's controller has worked. */
  final Map<String, Long> work = new HashMap<>();

  long maxStep;

  long writes;

  /** Whether any resource does not run. */
  private boolean incomplete = true;

  /** Starts the nodes, and returns when everything runs. The first one is the DC. */
  MeasuredCluster(int resources, int nodes) {
    this.resources = resources;
    List<ResourceDefinition> definitions =
        IntStream.range(0, resources).mapToObj(MeasuredCluster::definition).toList();
    for (int n = 0; n < nodes; n++) {
      ControllerOptions options =
          new ControllerOptions(
              node(n),
              "host" + n,
              n,
              "0",
              () -> UUID.randomUUID().toString(),
              definitions,
              FencingDefinition.NONE,
              NodeOptions.DEFAULTS);
      controllers.add(new Controller(options));
      cluster.add(node(n), controllers.get(n));
      if (n == 0) {
        pass(Duration.ofMillis(100));
      }
    }
    awaitAll();
  }

  static String node(int number) {
    return String.format(Locale.ROOT, "node%04d", number);
  }

  private static ResourceDefinition definition(int number) {
    return Resource.whileOpen(
            String.format(Locale.ROOT, "orders-shard-%05d", number),
            activation -> () -> {},
            opened -> true)
        .stickiness(100)
        .monitor(Duration.ofMinutes(1), Duration.ofSeconds(20))
        .build()
        .definition();
  }

  void pass(Duration time) {
    cluster.pass(time, () -> true);
  }

  /**
   * Kills a node, and returns the longest work of any node until everything had been started again.
   */
  Duration failOver(String node) {
    work.clear();
    running.remove(node);
    cluster.kill(node);
    awaitAll();
    return Duration.ofNanos(work.values().stream().mapToLong(Long::longValue).max().orElseThrow());
  }

  Supplier<List<Effect>> idleStepOfDc() {
    return () -> controllers.get(0).step(List.of(), cluster.now());
  }

  private void awaitAll() {
    incomplete = true;
    cluster.pass(Duration.ofMinutes(1), () -> incomplete);
    if (active() != resources) {
      throw new IllegalStateException(active() + " of " + resources + " resources run");
    }
  }

  private int active() {
    return running.values().stream().mapToInt(Integer::intValue).sum();
  }

  Document document(DocumentKey key) {
    return Objects.requireNonNull(
        cluster.documents().stream()
            .filter(stored -> stored.key().equals(key))
            .findFirst()
            .orElseThrow()
            .document());
  }

  private List<Effect> step(String node, Supplier<List<Effect>> step) {
    List<Effect> effects = timed(node, step);
    for (Effect effect : effects) {
      if (effect instanceof Effect.Commit) {
        writes++;
      } else if (effect instanceof Effect.RunOperation call
          && call.operation() != Operation.MONITOR) {
        running.merge(node, call.operation() == Operation.START ? 1 : -1, Integer::sum);
        incomplete = active() != resources;
      }
    }
    return effects;
  }

  private <T> T timed(String node, Supplier<T> step) {
    long begun = System.nanoTime();
    T result = step.get();
    long took = System.nanoTime() - begun;
    maxStep = Math.max(maxStep, took);
    if (incomplete) {
      work.merge(node, took, Long::sum);
    }
    return result;
  }

  /** Counts a decision as a step of its node, unless it is for a plan: nothing waits for that. */
  private final class Stopwatch implements MemoryCluster.Observer {
    @Override
    public List<Effect> step(String node, Supplier<List<Effect>> step) {
      return MeasuredCluster.this.step(node, step);
    }

    @Override
    public Input.Decided decide(String node, Effect.Decide request) {
      Supplier<Input.Decided> decision = () -> MemoryCluster.Observer.super.decide(node, request);
      return request.forPlan() ? decision.get() : timed(node, decision);
    }
  }
}
