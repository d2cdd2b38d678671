package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Colocation;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses a node for each resource that could be running, but is not known to run anywhere. The
 * policy engine then assumes that the resource runs on that node. For a clone, the engine may
 * assume {@link SupposedInstances} instead, even if some of the clone's instances are known to run.
 *
 * <p>If the resource has simply not been probed (checked) yet, the node is only a guess, and must
 * not cause other resources to move. For example, a maintenance ends before a database has been
 * probed. The database's colocated IP address then stays in place until the probe has answered.
 */
public final class SupposedPlaces {
  private final DecisionIndex decisionIndex;
  private final ResourceStatus[] statuses;
  private final Map<Integer, BitSet> unprobedOn;
  private final Map<Integer, Integer> orderedOn;
  private final Map<Integer, Integer> guesses = new HashMap<>();
  private final Map<Integer, List<Place>> instances = new HashMap<>();

  /**
   * Chooses the places.
   *
   * @param unprobedOn the nodes that have not probed a resource, or could not
   * @param orderedOn a node on which a resource could be active for another reason
   */
  SupposedPlaces(
      DecisionIndex decisionIndex,
      ResourceStatus[] statuses,
      BlockedResources blocked,
      Map<Integer, BitSet> unprobedOn,
      Map<Integer, Integer> orderedOn) {
    this.decisionIndex = decisionIndex;
    this.statuses = statuses;
    this.unprobedOn = unprobedOn;
    this.orderedOn = orderedOn;
    SupposedInstances clones =
        new SupposedInstances(decisionIndex, Arrays.asList(statuses), blocked);
    unprobedOn.forEach((r, nodes) -> {
      instances.put(r, clones.of(r, nodes));
      if (heldOn(r) != DecisionIndex.NOWHERE && !orderedOn.containsKey(r)) {
        guesses.put(r, guess(r, nodes, partners(r)));
      }
    });
  }

  /** Returns where a resource counts as active, so that nothing that depends on it moves. */
  public List<Place> places(int r) {
    int held = heldOn(r);
    if (held == DecisionIndex.NOWHERE || !instances(r).isEmpty()) {
      return instances(r);
    }
    String id = decisionIndex.resources.get(r).id();
    String name = decisionIndex.resources.get(r).isGloballyUnique() ? InstanceName.of(id, 0) : id;
    return List.of(
        Place.supposed(name, guesses.getOrDefault(r, orderedOn.getOrDefault(r, held)), false));
  }

  /** Returns those of the places that are {@link SupposedInstances}. */
  public List<Place> instances(int r) {
    return instances.getOrDefault(r, List.of());
  }

  /**
   * Returns whether a colocation of a resource may influence its target. For a guessed node, it may
   * only keep a volume under the database that could be using it.
   */
  public boolean hasSay(int r, ColocationConstraint colocation) {
    Integer node = guesses.get(r);
    List<Integer> with = decisionIndex.members(colocation.with());
    return node == null
        || (colocation.score() > 0
            && unprobedOn.getOrDefault(r, new BitSet()).get(node)
            && activeOn(with).get(node)
            && decisionIndex
                .graph
                .waitsOf(Act.reaching(decisionIndex.graphId(r), false))
                .anyMatch(wait ->
                    wait.activates()
                        && wait.origin() != Origin.GROUP
                        && with.contains(decisionIndex.resource(wait.first().resource()))));
  }

  private int heldOn(int r) {
    Hold hold = statuses[r].hold();
    return hold != null
            && hold.unsure()
            && statuses[r].active().isEmpty()
            && decisionIndex.isUp(hold.node())
        ? hold.node()
        : DecisionIndex.NOWHERE;
  }

  /** Prefers the node of the resource's group, and then that of a colocated resource. */
  private int guess(int r, BitSet candidates, List<Integer> partners) {
    List<Integer> group = decisionIndex.groupOf(r);
    BitSet ofGroup = activeOn(group == null ? List.of() : group);
    BitSet best = ofGroup.isEmpty() ? activeOn(partners) : (BitSet) ofGroup.clone();
    best.and(candidates);
    if (!best.isEmpty()) {
      return best.nextSetBit(0);
    }
    return ofGroup.isEmpty() ? heldOn(r) : ofGroup.nextSetBit(0);
  }

  private BitSet activeOn(List<Integer> resources) {
    BitSet nodes = new BitSet();
    resources.forEach(r -> statuses[r].active().forEach(place -> nodes.set(place.node())));
    return nodes;
  }

  /** Returns the resources that are to be on the same node, whichever has the colocation. */
  private List<Integer> partners(int r) {
    String id = decisionIndex.graphId(r);
    return decisionIndex
        .graph
        .ties(id, Colocation.class)
        .filter(Colocation::attracts)
        .map(edge -> decisionIndex.resource(edge.other(id)))
        .toList();
  }
}
