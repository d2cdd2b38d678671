package io.pacekeeper.lab.faults;

import com.google.common.collect.Lists;
import io.pacekeeper.lab.application.Release;
import io.pacekeeper.lab.faults.Injected.Proof;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * Replaces JVMs one after the other. It never blocks, so that another fault can come and go
 * meanwhile.
 */
final class Rollout {
  private record Replacement(String node, Release release) {}

  private final Nodes nodes;
  private final Deque<Replacement> plan = new ArrayDeque<>();
  private boolean isReplaced;

  private Rollout(Nodes nodes) {
    this.nodes = nodes;
  }

  /** A deployment reaches all nodes. A rollback turns round before the last one. */
  static Injected begin(Schedule.Fault fault, Nodes nodes) {
    Release old = nodes.release();
    List<String> names = nodes.names();
    Collections.rotate(names, -fault.target());
    boolean undone = fault.kind() == FaultKind.ROLLBACK;
    List<String> reached = undone ? names.subList(0, 1 + fault.draw() % (names.size() - 1)) : names;
    Rollout rollout = new Rollout(nodes);
    reached.forEach(node -> rollout.plan.add(new Replacement(node, old.other())));
    if (undone) {
      Lists.reverse(reached).forEach(node -> rollout.plan.add(new Replacement(node, old)));
    }
    long began = System.nanoTime();
    return new Injected(
        fault.kind(),
        "",
        "the release %s goes to %s%s"
            .formatted(old.other(), reached, undone ? ", and is undone" : ""),
        rollout::advance,
        () -> {
          List<String> started =
              nodes.possible().activations().stream()
                  .filter(it -> it.from() > began)
                  .map(it -> it.resource())
                  .filter(it -> !old.services().contains(it))
                  .distinct()
                  .toList();
          return new Proof(
              !started.isEmpty(), "of its own services, these have started: " + started);
        },
        () -> {});
  }

  /** Returns whether it is over. */
  private boolean advance() {
    Replacement next = plan.element();
    NodeLife life = nodes.life(next.node());
    if (!life.isAlive()) {
      nodes.deploy(next.node(), next.release());
      isReplaced = true;
    } else if (!isReplaced) {
      life.shutDown();
    } else if (life.isWhole()
        && nodes.active().getOrDefault(next.release().ownService(), List.of()).size() == 1) {
      plan.remove();
      isReplaced = false;
    }
    return plan.isEmpty();
  }
}
