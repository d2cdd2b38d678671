package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Choice;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.NoQuorumPolicy;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reason.Kind;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the node of one primitive, also if it is a member or an instance. */
final class PrimitiveAssigner {
  private final WorkingSet working;
  private final Assignment assignment;
  private final NodeOrder order;
  private final Preferences preferences;
  private final ColocationEffects effects;
  private final CapacityBans capacityBans;
  private final @Nullable ScoreListing listing;
  private final @Nullable Reasons reasons;
  private final Map<WorkingPrimitive, Chooser> choosers = new HashMap<>();
  private final boolean frozen;
  private final boolean unmanagedWithoutDevice;

  PrimitiveAssigner(
      WorkingSet working,
      Assignment assignment,
      NodeOrder order,
      Preferences preferences,
      ColocationEffects effects,
      CapacityBans capacityBans,
      @Nullable ScoreListing listing) {
    this.working = working;
    this.assignment = assignment;
    this.order = order;
    this.preferences = preferences;
    this.effects = effects;
    this.capacityBans = capacityBans;
    this.listing = listing;
    this.reasons = working.reasons();
    this.frozen =
        !working.haveQuorum() && working.options().noQuorumPolicy() == NoQuorumPolicy.FREEZE;
    this.unmanagedWithoutDevice = working.options().stonithEnabled() && !working.fenceDeviceKnown();
  }

  /** Chooses a node in place of the highest score, once all scores are known. */
  interface Chooser {
    @Nullable WorkingNode choose();
  }

  void setChooser(WorkingPrimitive primitive, Chooser chooser) {
    choosers.put(primitive, chooser);
  }

  /** Returns whether a fence device is missing, so that a primitive stays as it is. */
  boolean unmanagedWithoutDevice() {
    return unmanagedWithoutDevice;
  }

  /**
   * Chooses the node, after all colocations have changed the scores.
   *
   * @param trial true for a trial, which does not stop a primitive that finds no node
   */
  void choose(WorkingPrimitive primitive, @Nullable WorkingNode prefer, boolean trial) {
    if (primitive.nextRole() == Role.STOPPED) {
      Bans.everywhere(primitive);
      if (reasons != null) {
        reasons.banEverywhere(primitive, Kind.STOPPED, "");
      }
    } else if (frozen && primitive.nextRole().compareTo(primitive.role()) > 0) {
      primitive.setNextRole(primitive.role());
    }
    primitive.keptStickiness().forEach((node, score) -> addStickiness(primitive, node, score));
    if (listing != null) {
      listing.scores("pcmk__primitive_assign", primitive);
    }
    if (unmanagedWithoutDevice) {
      primitive.clear(ResourceFlag.MANAGED);
    }
    if (!primitive.managed()) {
      primitive.setNextRole(primitive.role());
      assignment.finish(primitive, Places.current(primitive), true, trial);
    } else if (working.options().stopAll()) {
      assignment.finish(primitive, null, true, trial);
    } else if (primitive.has(ResourceFlag.PROVISIONAL)) {
      chooseBest(primitive, prefer, trial);
    }
  }

  private void addStickiness(WorkingPrimitive primitive, WorkingNode node, int score) {
    // Stickiness must not hold the resource on a node where it would have to wait long for a
    // resource that it starts after.
    if (primitive.allowed().contains(node.index())
        && !primitive.top().isUnreadyFor(primitive, node)) {
      primitive.allowed().add(node.index(), score);
      if (reasons != null) {
        reasons.add(primitive, node.index(), Kind.STICKINESS, "", score);
      }
    }
  }

  /** Applies a colocation with a resource that was assigned. */
  void follow(WorkingPrimitive primitive, Colocation colocation) {
    int score = colocation.score();
    boolean mayBeTakenBack =
        colocation.dependentRole() == Role.PROMOTED || (score < 0 && score > -Score.INFINITY);
    AllowedNodes before = mayBeTakenBack ? primitive.allowed().copy() : null;
    List<List<Reason>> mark = mayBeTakenBack && reasons != null ? reasons.mark(primitive) : null;
    effects.apply(primitive, colocation.primary(), colocation);
    if (before != null && !preferences.anyAvailable(primitive.allowed())) {
      primitive.allowed().assign(before);
      if (reasons != null && mark != null) {
        reasons.restore(primitive, mark);
      }
    }
  }

  /** Merges the preferences of dependents, either of those that must follow or of the others. */
  void mergeDependents(
      WorkingPrimitive primitive, List<Colocation> colocations, boolean mandatory) {

    for (Colocation colocation : colocations) {
      if (colocation.mandatory() != mandatory
          || !Preferences.influences(colocation, colocation.primary())) {
        continue;
      }
      AllowedNodes before = reasons == null ? null : primitive.allowed().copy();
      assignment
          .room()
          .asWish(
              primitive,
              () ->
                  preferences.mergeDependent(colocation, primitive.allowed(), Preferences.ACTIVE));
      if (reasons != null && before != null) {
        reasons.addChanges(primitive, before, Kind.WANTED_BY, colocation);
      }
    }
  }

  private void chooseBest(
      WorkingPrimitive primitive, @Nullable WorkingNode preferred, boolean trial) {
    WorkingNode maxFree = capacityBans.apply(primitive);
    WorkingNode prefer = preferred == null ? maxFree : preferred;
    WorkingNode current = Places.current(primitive);
    AllowedNodes table = primitive.allowed();
    WorkingNode best = order.best(table, current == null ? NodeOrder.NOWHERE : current.index());
    if (best != null && best != current && isShunned(primitive, best)) {
      best = bestReady(primitive, best);
      prefer = null;
    }
    WorkingNode chosen = best;
    Chooser chooser = choosers.isEmpty() ? null : choosers.remove(primitive);
    if (chooser != null) {
      chosen = chooser.choose();
    } else if (best != null) {
      if (prefer != null && isAsGood(table, prefer, best)) {
        chosen = prefer;
      } else if (current != null && mayStay(primitive, current, best)) {
        chosen = current;
      }
    }
    if (reasons != null) {
      int[] counts = working.nodes().stream().mapToInt(WorkingNode::resourceCount).toArray();
      reasons.choose(primitive, new Choice(current, best, chosen, counts));
    }
    assignment.finish(primitive, chosen, false, trial);
  }

  private static boolean isShunned(WorkingPrimitive primitive, WorkingNode node) {
    return primitive.top().isUnreadyFor(primitive, node)
        && !(primitive.top() instanceof WorkingClone)
        && primitive.allowed().score(node.index()) < Score.INFINITY;
  }

  /** Returns the best node on which a service need not wait, or else the given one. */
  private WorkingNode bestReady(WorkingPrimitive primitive, WorkingNode otherwise) {
    WorkingNode current = Places.current(primitive);
    AllowedNodes ready = primitive.allowed().copy();
    for (WorkingNode node : working.nodes()) {
      if (node != current && isShunned(primitive, node)) {
        ready.put(node.index(), -Score.INFINITY);
      }
    }
    WorkingNode best = order.best(ready, current == null ? NodeOrder.NOWHERE : current.index());
    return best != null && best.available() && ready.score(best.index()) >= 0 ? best : otherwise;
  }

  private static boolean isAsGood(AllowedNodes table, WorkingNode prefer, WorkingNode best) {
    int node = prefer.index();
    return table.contains(node)
        && table.score(node) >= table.score(best.index())
        && table.score(node) >= 0
        && prefer.available();
  }

  /** Returns whether the primitive stays because no other node is better. */
  private static boolean mayStay(
      WorkingPrimitive primitive, WorkingNode current, WorkingNode best) {
    if (primitive.parent() instanceof WorkingClone clone && !clone.anonymous()) {
      return false;
    }
    AllowedNodes table = primitive.allowed();
    return table.score(best.index()) > 0
        && best.available()
        && current.available()
        && current.baseScore() >= 0
        && table.contains(current.index())
        && table.score(current.index()) == table.score(best.index());
  }
}
