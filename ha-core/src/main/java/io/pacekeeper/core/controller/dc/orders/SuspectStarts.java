package io.pacekeeper.core.controller.dc.orders;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Finds out which service crashes the JVM when it starts. A service is a suspect if JVMs have
 * repeatedly died while it was starting. Suspects start after the other services of their node, one
 * at a time, or in eight batches if there are many. So each further crash narrows down the
 * suspects, until one is left.
 */
final class SuspectStarts {
  private static final int BATCHES = 8;

  private SuspectStarts() {}

  /** Returns the ids of the starts among these orders that have to wait. */
  static Set<Integer> waiting(
      Transition transition,
      OrderPlanner orders,
      Map<String, NodeTracker.Entry> nodes,
      List<CrashedStart> crashes) {
    Map<String, CrashedStart> suspects = new HashMap<>();
    for (CrashedStart crash : crashes) {
      if (crash.isSuspect()) {
        suspects.put(crash.name(), crash);
      }
    }
    if (suspects.isEmpty()) {
      return Set.of();
    }
    SetMultimap<String, String> starting = HashMultimap.create();
    nodes.forEach((name, node) -> starting.putAll(name, starting(node)));
    Set<String> busy = new HashSet<>(starting.keySet());
    // The instances of an anonymous clone share a name, and are tried on one node at a time.
    Set<String> tried = new HashSet<>(starting.values());
    // The suspects, and what has to follow them. Actions come after those that they wait for.
    Set<Integer> waiting = new HashSet<>();
    List<ResourceAction> starts = new ArrayList<>();
    List<ResourceAction> others = new ArrayList<>();
    for (Transition.Action any : transition.actions()) {
      if (any instanceof ResourceAction action && endsFailedStart(action, nodes)) {
        tried.add(action.resource());
      }
      if (any instanceof ResourceAction action
          && orders.includes(action)
          && !orders.wasOrdered(action)) {
        boolean start = action.operation() == Operation.START;
        if (action.after().stream().anyMatch(waiting::contains)) {
          waiting.add(action.id());
        } else if (start && suspects.containsKey(action.resource())) {
          waiting.add(action.id());
          starts.add(action);
        } else if (start) {
          others.add(action);
        }
      }
    }
    // Retries may never end, so they pass no suspect that was tried longer ago.
    Map<String, Long> oldest = new HashMap<>();
    starts.stream()
        .filter(start -> start.after().isEmpty() && !tried.contains(start.resource()))
        .forEach(start -> oldest.merge(start.node(), orders.lastAttempt(start), Math::min));
    for (ResourceAction other : others) {
      if (orders.lastAttempt(other) > oldest.getOrDefault(other.node(), Long.MAX_VALUE)
          || other.after().stream().anyMatch(waiting::contains)) {
        waiting.add(other.id());
      } else {
        busy.add(other.node());
      }
    }
    // The smallest batches come last, since they are the most likely to end the JVM.
    ToIntFunction<ResourceAction> batch =
        start -> batchSize(Objects.requireNonNull(suspects.get(start.resource())));
    starts.removeIf(start -> start.after().stream().anyMatch(waiting::contains));
    starts.sort(
        Comparator.comparingLong(orders::lastAttempt)
            .thenComparing(Comparator.comparingInt(batch).reversed()));
    Multiset<String> begun = HashMultiset.create();
    Map<String, Integer> sizes = new HashMap<>();
    for (ResourceAction start : starts) {
      int size =
          Math.min(batch.applyAsInt(start), sizes.getOrDefault(start.node(), Integer.MAX_VALUE));
      if (!busy.contains(start.node())
          && begun.count(start.node()) < size
          && tried.add(start.resource())) {
        begun.add(start.node());
        sizes.put(start.node(), size);
        waiting.remove(start.id());
      }
    }
    return waiting;
  }

  /** Starts that have failed are known, so no further death is needed to tell them apart. */
  private static int batchSize(CrashedStart suspect) {
    return suspect.failed() ? Integer.MAX_VALUE : 1 + (suspect.together() - 1) / BATCHES;
  }

  /** An attempt that has failed lasts until its stop has succeeded. */
  private static boolean endsFailedStart(
      ResourceAction action, Map<String, NodeTracker.Entry> nodes) {
    NodeTracker.Entry node = nodes.get(action.node());
    return action.operation() == Operation.STOP
        && node != null
        && node.facts()
            .resources()
            .getOrDefault(action.resource(), ResourceState.STOPPED)
            .needsStopAfterFailedStart();
  }

  private static Set<String> starting(NodeTracker.Entry node) {
    Set<String> names = new HashSet<>(node.reading().unreportedStarts());
    node.facts()
        .resources()
        .forEach((name, state) -> {
          if (state.phase() == ResourceState.Phase.STARTING && !state.waitsToBegin()) {
            names.add(name);
          }
        });
    return node.facts().membership() == NodeState.Membership.ONLINE ? names : Set.of();
  }
}
