package io.pacekeeper.core.whatif;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.report.SimulationText;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.whatif.ActivePlaces.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A cluster information base after a simulated transition. Running operations and all actions of
 * the transition succeed at once.
 *
 * @param cib how it is then
 * @param lines what was done, a line each
 */
public record PlayedCib(Cib cib, List<String> lines) {
  public PlayedCib {
    lines = List.copyOf(lines);
  }

  /**
   * Plays a transition through.
   *
   * @param transition what is decided about that
   * @param now when it is carried out
   */
  public static PlayedCib of(Cib cib, Transition transition, Instant now) {
    Player player = new Player(cib, now);
    player.finishWhatIsUnderWay(transition);
    transition.actions().forEach(player::play);
    return new PlayedCib(cib.withNodes(player.nodes()), List.copyOf(player.lines));
  }

  private static final class Player {
    private final SortedMap<String, NodeState> before;
    private final SortedMap<String, ResourceDefinition> resources;
    private final Map<String, SortedMap<String, ResourceState>> states = new TreeMap<>();
    private final Map<String, Membership> memberships = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();
    private final ActivePlaces places;
    private final Instant now;

    Player(Cib cib, Instant now) {
      this.places = new ActivePlaces(cib);
      this.now = now;
      before = new TreeMap<>(cib.nodes());
      resources = cib.resources();
      before.forEach((name, node) -> {
        states.put(name, new TreeMap<>(node.resources()));
        memberships.put(name, node.membership());
      });
    }

    SortedMap<String, NodeState> nodes() {
      SortedMap<String, NodeState> nodes = new TreeMap<>();
      before.forEach((name, node) ->
          nodes.put(
              name,
              node.with(
                  memberships.getOrDefault(name, node.membership()),
                  states.getOrDefault(name, node.resources()))));
      return nodes;
    }

    /**
     * What was ordered before is done before: whatever is decided now waits for it. A stop that is
     * under way is decided again until it is done, so that it is not said twice.
     */
    void finishWhatIsUnderWay(Transition transition) {
      Set<List<String>> stops = new HashSet<>();
      for (Action action : transition.actions()) {
        if (action instanceof ResourceAction it && it.operation() == Operation.STOP) {
          stops.add(List.of(it.resource(), it.node()));
        }
      }
      states.forEach((node, resources) -> {
        if (memberships.get(node) == Membership.ONLINE) {
          resources.replaceAll((name, state) ->
              stops.contains(List.of(name, node)) && state.phase() == Phase.STOPPING
                  ? state
                  : finished(name, node, state));
        }
      });
    }

    private ResourceState finished(String name, String node, ResourceState state) {
      Stage stage = state.promotion().stage();
      if (state.phase() == Phase.STARTING || isAskedToStart(name, state)) {
        note("start", name, node);
        return finished(name, node, state.after(Operation.START).with(state.promotion()));
      }
      if (state.phase() == Phase.STOPPING) {
        note("stop", name, node);
        return state.after(Operation.STOP);
      }
      if (state.phase() == Phase.STARTED
          && (stage == Stage.PROMOTING || isAskedToPromote(name, stage))) {
        note("promotion", name, node);
        return state.after(Operation.PROMOTE);
      }
      if (state.phase() == Phase.STARTED && stage == Stage.DEMOTING) {
        note("demotion", name, node);
        return state.after(Operation.DEMOTE);
      }
      return state;
    }

    /** An unanswered order is for the only node where the resource could be. */
    private boolean isAskedToStart(String name, ResourceState state) {
      return state.phase() == Phase.UNKNOWN
          && state.token() > 0
          && (places.isOneOfMany(name) || places.of(name).size() == 1);
    }

    private boolean isAskedToPromote(String name, Stage stage) {
      return stage == Stage.UNKNOWN && places.of(name).stream().noneMatch(Place::isPromoted);
    }

    private void note(String what, String name, String node) {
      lines.add("Under way:       the %s of %s on %s succeeds".formatted(what, name, node));
    }

    void play(Action action) {
      if (!(action instanceof ResourceAction it)) {
        lines.add("Fencing " + action.node() + " (it is dead, or has lost its lease)");
        memberships.put(action.node(), Membership.OFFLINE);
        states.put(action.node(), new TreeMap<>());
        return;
      }
      String operation = it.operation().name().toLowerCase(Locale.ROOT);
      lines.add(SimulationText.resourceAction(it.resource(), operation, it.node()));
      SortedMap<String, ResourceState> here = states.get(it.node());
      if (here != null) {
        ResourceState state = here.getOrDefault(it.resource(), ResourceState.STOPPED);
        ResourceState after = state.after(it.operation());
        here.put(it.resource(), it.locks() ? after.lockedAt(now) : after);
        if (isBack(it)) {
          before.computeIfPresent(it.node(), (name, node) -> node.withoutRelease(it.resource()));
        }
      }
    }

    /** Returns whether a node gets back what its application may have released. */
    private boolean isBack(ResourceAction action) {
      ResourceDefinition definition = resources.get(InstanceName.resource(action.resource()));
      boolean promotable = definition != null && definition.isPromotable();
      return action.operation() == (promotable ? Operation.PROMOTE : Operation.START);
    }
  }
}
