package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What becomes of the resources that are active on a leaving node. The cluster moves most of them
 * away. The node has to stop itself what the cluster leaves alone: what is in maintenance, not
 * managed or blocked, and what could only stop after a resource that never does. {@link
 * KeptResources} are in none of the lists.
 *
 * @param moves the resources that the cluster moves away
 * @param stops the resources that the node has to stop itself
 * @param ready those of them that need not wait for another resource to stop
 * @param exits the resources that have called {@code System.exit}, and end with the JVM
 * @param runs the jobs that are in a run, each with its due time
 */
public record Drain(
    List<String> moves,
    List<String> stops,
    List<String> ready,
    List<String> exits,
    List<String> runs) {
  private static final Drain NOTHING =
      new Drain(List.of(), List.of(), List.of(), List.of(), List.of());

  static Drain of(
      Collection<LocalResource> services,
      KeptResources kept,
      CheckpointTable checkpoints,
      ConstraintGraph graph,
      Conditions given) {
    List<LocalResource> moves = new ArrayList<>();
    List<LocalResource> stops = new ArrayList<>();
    List<LocalResource> stuck = new ArrayList<>();
    for (LocalResource service : services) {
      if (service.isPossiblyActive() && !kept.contains(service)) {
        boolean never = service.exits() || service.phase() == Phase.BLOCKED;
        boolean stays = isLeftAlone(service, given) || kept.holdsBack(service);
        (never ? stuck : stays ? stops : moves).add(service);
      }
    }
    if (moves.isEmpty() && stops.isEmpty() && stuck.isEmpty()) {
      return NOTHING;
    }
    if (!stuck.isEmpty()) {
      Set<String> never = graph.stoppedAfter(resources(stuck));
      List<LocalResource> behind =
          moves.stream().filter(service -> never.contains(service.resource)).toList();
      moves.removeAll(behind);
      stops.addAll(behind);
    }
    return new Drain(
        ids(moves),
        ids(stops),
        ids(ready(moves, stops, graph)),
        ids(stuck.stream().filter(service -> service.exits()).toList()),
        checkpoints.owned.values().stream()
            .filter(own -> own.dueTimeOfRun() != null)
            .map(own -> own.service.id + " for " + own.dueTimeOfRun())
            .toList());
  }

  private static boolean isLeftAlone(LocalResource service, Conditions given) {
    LocalResource.Call call = service.call();
    if (call != null && call.callback() instanceof Callback.Probe) {
      return false; // A stop would interrupt the probe, and the node would leave without a proof.
    }
    ResourceDefinition definition = given.definition(service);
    boolean blocked = service.phase() == Phase.FAILED && service.failures.asksFor(OnFail.BLOCK);
    return blocked || !definition.managed() || given.leftAlone().apply(definition);
  }

  /** Returns those that wait for no other; all of them if they wait for each other. */
  private static List<LocalResource> ready(
      List<LocalResource> moves, List<LocalResource> stops, ConstraintGraph graph) {
    if (stops.isEmpty()) {
      return List.of();
    }
    Set<String> first = resources(moves);
    first.addAll(resources(stops));
    Set<String> waiting = graph.stoppedAfter(first);
    List<LocalResource> ready =
        stops.stream().filter(service -> !waiting.contains(service.resource)).toList();
    return ready.isEmpty() && moves.isEmpty() ? stops : ready;
  }

  /**
   * Returns what the node does and waits for, as the end of a sentence; empty if nothing is left.
   */
  public String plan() {
    List<String> parts = new ArrayList<>();
    if (!moves.isEmpty()) {
      parts.add("it waits until the cluster has moved " + ManualOperations.list(moves));
    }
    if (!stops.isEmpty()) {
      parts.add("it stops " + ManualOperations.list(stops) + ", which the cluster leaves alone");
    }
    if (!runs.isEmpty()) {
      parts.add("it waits for the run of job " + ManualOperations.list(runs));
    }
    if (!exits.isEmpty()) {
      parts.add("a callback of " + ManualOperations.list(exits) + " has called System.exit");
    }
    return String.join("; ", parts);
  }

  private static Set<String> resources(List<LocalResource> services) {
    Set<String> resources = new HashSet<>();
    services.forEach(service -> resources.add(service.resource));
    return resources;
  }

  private static List<String> ids(List<LocalResource> services) {
    return services.stream().map(service -> service.id).toList();
  }
}
