package io.pacekeeper.simulator.history;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.controller.engine.MemoryCluster;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.simulator.cluster.RandomDeclarations;
import io.pacekeeper.simulator.cluster.RandomFeatures;
import io.pacekeeper.simulator.cluster.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Real controllers that come to rest and then lose a node. Operations return in rounds: all at
 * once, when nothing else can begin. So two runs have the same rounds unless they order other
 * operations, or wait for other ones.
 */
final class NodeLoss {
  /** How the node is lost, and so who sends its plan. */
  enum Way {
    /** Its JVM is killed, and its companion reports that. */
    CRASH,
    /** It is the DC and its host fails, so a candidate revokes its lease. */
    SILENCE,
    /** It leaves. */
    LEAVE
  }

  /** The nodes in the order in which they join, so the first is the DC, and what they declare. */
  record Setup(List<String> nodes, List<ResourceDefinition> resources, NodeOptions options) {}

  private static final Duration LEASE = Duration.ofSeconds(4);
  private static final Duration STEP = Duration.ofMillis(50);

  /** Longer than a report waits for open operations. */
  private static final Duration ROUND = Duration.ofMillis(1_200);

  private static final int MAX_ROUNDS = 200;
  private static final List<Integer> SCORES = List.of(50, -50, 500, -500, -Score.INFINITY);

  private record Call(String node, Effect.RunOperation operation) {
    @Override
    public String toString() {
      Callback callback = operation.callback();
      String what =
          callback instanceof Callback.Notify told
              ? told.notification().toString()
              : callback != null
                  ? callback.name()
                  : operation.operation().name().toLowerCase(Locale.ROOT);
      return what + " " + operation.resource() + " on " + node;
    }
  }

  private final MemoryCluster cluster = new MemoryCluster(this::step);
  private final List<Call> open = new ArrayList<>();
  private final List<List<String>> rounds = new ArrayList<>();
  private boolean recording;
  private boolean planUsed;

  NodeLoss(Setup setup, boolean plans, String victim, Way way) {
    NodeOptions options =
        setup.options().withLease(LeaseOptions.ofLength(LEASE)).withSuccessionPlans(plans ? 32 : 0);
    for (String node : setup.nodes()) {
      cluster.add(
          node,
          new Controller(
              new ControllerOptions(
                  node,
                  node,
                  1,
                  "test",
                  () -> node + "-1",
                  setup.resources(),
                  FencingDefinition.NONE,
                  options)));
      pass(STEP);
    }
    pass(Duration.ofSeconds(5));
    recording = true;
    lose(victim, way);
    for (int round = 0; !open.isEmpty(); round++) {
      if (round == MAX_ROUNDS) {
        throw new AssertionError("the cluster does not come to rest: " + rounds);
      }
      rounds.add(open.stream().map(Call::toString).sorted().toList());
      open.forEach(call -> cluster.tell(call.node(), returned(call.operation())));
      open.clear();
      pass(ROUND);
    }
  }

  /**
   * Draws two to four nodes, with constraints, groups and all kinds of clones.
   *
   * @param plainNode a node that is to run only resources without orders, or null; only such a node
   *     uses its plan to leave
   */
  static Setup draw(SeededRandom random, @Nullable String plainNode) {
    List<String> nodes = List.of("n1", "n2", "n3", "n4").subList(0, 2 + random.below(3));
    List<ResourceDefinition> resources =
        new ArrayList<>(
            RandomDeclarations.sound(
                random,
                nodes,
                id -> {
                  Resource.Builder one = resource(id).managed(!random.chance(0.01));
                  if (random.chance(0.15)) {
                    one.colocate("plain1", random.pick(SCORES));
                  }
                  return plainNode == null ? one : one.prefers(plainNode, -Score.INFINITY);
                }));
    List<String> tied = resources.stream().map(ResourceDefinition::id).toList();
    for (int i = 1 + random.below(3); i > 0; i--) {
      Resource.Builder plain =
          resource("plain" + i)
              .priority(random.pick(List.of(0, 20)))
              .utilization("memory", random.below(6))
              .prefers(plainNode == null ? random.pick(nodes) : plainNode, 1_000);
      if (i > 1 && random.chance(0.5)) {
        plain.colocate(random.pick(tied), random.pick(SCORES));
      }
      resources.add(plain.build().definition());
    }
    if (random.chance(0.25)) {
      resources = RandomFeatures.addTo(resources, List.of(), random);
    }
    NodeOptions options = NodeOptions.DEFAULTS;
    for (String property : List.of("min-members", "batch-limit", "node-action-limit")) {
      if (random.chance(0.1)) {
        options = options.withClusterProperty(property, "" + (1 + random.below(nodes.size())));
      }
    }
    if (random.chance(0.3)) {
      options =
          options
              .withClusterProperty("placement-strategy", "balanced")
              .withCapacity("memory", 4 + random.below(8));
    }
    return new Setup(nodes, resources, options);
  }

  static Resource.Builder resource(String id) {
    return Resource.of(
        id,
        () -> {
          throw new IllegalStateException("no agent is called");
        });
  }

  /** Returns the operations that the loss has caused, round by round. */
  List<List<String>> rounds() {
    return rounds;
  }

  boolean wasPlanUsed() {
    return planUsed;
  }

  private void lose(String victim, Way way) {
    switch (way) {
      case CRASH -> {
        cluster.kill(victim);
        planUsed = cluster.documents().stream().anyMatch(stored -> isUsed(stored.document()));
        pass(ROUND);
      }
      case SILENCE -> {
        cluster.lose(victim);
        pass(LEASE.multipliedBy(2));
      }
      case LEAVE -> {
        cluster.tell(victim, new Input.LeaveRequested("the test asks for it"));
        pass(STEP); // After slower stops the node would give its plan up.
      }
    }
  }

  private void pass(Duration time) {
    cluster.pass(time, () -> true);
  }

  private List<Effect> step(String node, Supplier<List<Effect>> step) {
    List<Effect> passed = new ArrayList<>();
    for (Effect effect : step.get()) {
      if (recording && effect instanceof Effect.RunOperation operation && !isMonitor(operation)) {
        open.add(new Call(node, operation));
      } else {
        passed.add(effect);
      }
      if (effect instanceof Effect.Commit commit) {
        planUsed |=
            commit.transaction().steps().stream()
                .anyMatch(one -> one instanceof Transaction.Set set && isUsed(set.document()));
      }
    }
    return passed;
  }

  private static boolean isUsed(@Nullable Document document) {
    return document instanceof PlanDocument plan && plan.isUsed();
  }

  private static boolean isMonitor(Effect.RunOperation operation) {
    return operation.operation() == Operation.MONITOR && operation.callback() == null;
  }

  private static Input returned(Effect.RunOperation operation) {
    String state = operation.callback() instanceof Callback.MigrateTo ? "c3RhdGU=" : null;
    return new Input.OperationReturned(operation.id(), null, state);
  }
}
