package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.Maps;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which stops a start has to wait for, so that its node has enough free capacity. The start
 * waits only for as many stops as it needs, and the quickest stops are chosen first. Like
 * Pacemaker, the policy engine would make the start wait for all stops on its node.
 *
 * <p>See {@code docs/design/scheduler.md#what-a-step-waits-for}.
 */
final class RoomWaits {
  private final DecisionIndex decisionIndex;
  private final List<Step> all;
  private final Map<Step, List<Step>> waits = new HashMap<>();
  private final Set<String> heldUp = new HashSet<>();

  RoomWaits(DecisionIndex decisionIndex, List<Step> all) {
    this.decisionIndex = decisionIndex;
    this.all = all;
  }

  void add() {
    if (!decisionIndex.options.placement().countsCapacity()) {
      return;
    }
    Set<Step> slow = SlowStops.holdUp(all, decisionIndex);
    all.stream()
        .sorted(
            Comparator.<Step, Boolean>comparing(slow::contains)
                .thenComparing(step -> !step.after().isEmpty())
                .thenComparing(Step::name))
        .filter(step -> !needs(step.resource()).isEmpty())
        .collect(Collectors.groupingBy(Step::node))
        .forEach(this::addOn);
    waits.forEach((start, stops) -> start.after().addAll(stops));
    Set<Step> late = waits.isEmpty() ? Set.of() : SlowStops.holdUp(all, decisionIndex);
    waits.forEach((start, stops) -> {
      if (stops.stream().anyMatch(late::contains)) {
        heldUp.add(start.name());
      }
    });
  }

  /** Returns whether a start needs the room of a stop. */
  boolean has(Step stop, Step start) {
    return waits.getOrDefault(start, List.of()).contains(stop);
  }

  /** Returns whether an instance gets its room only after a slow stop. */
  boolean isLong(String name) {
    return heldUp.contains(name);
  }

  private void addOn(int node, List<Step> steps) {
    Map<String, Step> stops = new LinkedHashMap<>();
    only(Operation.STOP, steps).forEach(stop -> stops.put(stop.name(), stop));
    if (stops.isEmpty()) {
      return;
    }
    Map<String, Long> free = free(node);
    Set<Step> restarts = new LinkedHashSet<>();
    List<Step> waiting = new ArrayList<>();
    for (Step start : only(Operation.START, steps)) {
      if (stops.remove(start.name()) != null) {
        restarts.add(start);
      } else if (lacking(free, start).isEmpty()) {
        add(free, start.resource(), -1);
      } else {
        waiting.add(start);
      }
    }
    List<Step> awaited = new ArrayList<>();
    // A restart keeps its room, unless that is promised to a start which the node has accepted.
    waiting.addAll(0, restarts);
    for (Step start : waiting) {
      if (restarts.contains(start)) {
        add(free, start.resource(), 1);
      }
      for (Iterator<Step> left = stops.values().iterator();
          left.hasNext() && !lacking(free, start).isEmpty(); ) {
        Step stop = left.next();
        if (!Collections.disjoint(lacking(free, start), needs(stop.resource()).keySet())) {
          left.remove();
          awaited.add(stop);
          add(free, stop.resource(), 1);
        }
      }
      add(free, start.resource(), -1);
      waits.put(start, List.copyOf(awaited));
    }
  }

  private static List<Step> only(Operation operation, List<Step> steps) {
    return steps.stream().filter(step -> step.operation() == operation).toList();
  }

  /** Returns a node's capacity minus the needs of all possibly active resources. */
  private Map<String, Long> free(int n) {
    NodeState node = decisionIndex.nodes.get(n);
    Map<String, Long> free =
        new HashMap<>(Maps.transformValues(node.capacity(), Integer::longValue));
    node.resources()
        .forEach((name, state) -> {
          if (state.phase().isPossiblyActive()) {
            add(free, decisionIndex.resource(name, state.phase()), -1);
          }
        });
    return free;
  }

  private Set<String> lacking(Map<String, Long> free, Step start) {
    return Maps.filterEntries(
            needs(start.resource()), need -> need.getValue() > free.getOrDefault(need.getKey(), 0L))
        .keySet();
  }

  private void add(Map<String, Long> free, int r, long times) {
    needs(r).forEach((name, amount) -> free.merge(name, times * amount, Long::sum));
  }

  private Map<String, Integer> needs(int r) {
    return decisionIndex.resources.get(r).needs().utilization();
  }
}
