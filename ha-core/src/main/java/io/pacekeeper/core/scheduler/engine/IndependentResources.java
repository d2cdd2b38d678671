package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A fast path that places simple resources without the policy engine. A resource is simple if it
 * has not failed, and either stays where it is or only has to start. Resources that are tied to
 * each other are simple only if they all stay and their {@linkplain MetConstraints constraints are
 * met}. In a large cluster nearly all are simple, so the engine's work depends only on what has
 * changed. {@link ShortcutTerms} lists the settings that the fast path allows.
 *
 * <p>The result equals the engine's. A simple resource affects others only by adding to its node's
 * count of resources. So this class raises that count at the moment when the engine would have
 * placed the resource.
 */
final class IndependentResources {
  /** The place of a resource in the engine's order, in which a group precedes its namesake. */
  private record Turn(int resource, int priority, String name, boolean grouped) {
    static final Comparator<Turn> ORDER =
        Comparator.comparingInt((Turn turn) -> -turn.priority())
            .thenComparing(Turn::name)
            .thenComparing(turn -> !turn.grouped());

    boolean precedes(WorkingResource other) {
      if (priority != other.priority()) {
        return priority > other.priority();
      }
      int sign = other.id().indexOf('@');
      int order = name.compareTo(sign < 0 ? other.id() : other.id().substring(0, sign));
      return order < 0 || (order == 0 && grouped);
    }
  }

  private final DecisionIndex decisionIndex;
  private final NodeStatus status;
  private final ReportedResources reported;
  private final BitSet chosen = new BitSet();
  private final int[] places;
  private final int[] scores;

  /** The chosen resources in the engine's order: by priority, then by name. */
  private final List<Turn> turns = new ArrayList<>();

  private final MetConstraints constraints;
  private final BitSet placed = new BitSet();
  private final Map<WorkingResource, List<Integer>> before = new HashMap<>();
  private List<Integer> last = List.of();
  private int turn;

  private IndependentResources(
      DecisionIndex decisionIndex, NodeStatus status, ReportedResources reported) {
    this.decisionIndex = decisionIndex;
    this.status = status;
    this.reported = reported;
    this.places = new int[decisionIndex.resources.size()];
    this.scores = new int[decisionIndex.nodes.size()];
    this.constraints = new MetConstraints(decisionIndex, places);
  }

  /** Leaves every resource to the engine, which alone can list scores and reasons. */
  static IndependentResources none(
      DecisionIndex decisionIndex, NodeStatus status, ReportedResources reported) {
    return new IndependentResources(decisionIndex, status, reported);
  }

  static IndependentResources of(
      DecisionIndex decisionIndex, NodeStatus status, ReportedResources reported) {
    IndependentResources found = none(decisionIndex, status, reported);
    if (decisionIndex.lackOfMembers == null && ShortcutTerms.allow(decisionIndex.options)) {
      found.choose();
    }
    return found;
  }

  private void choose() {
    KeptStickiness kept = new KeptStickiness(decisionIndex);
    BitSet seen = new BitSet();
    for (int r = 0; r < places.length && !decisionIndex.isOrphan(r); r++) {
      ResourceDefinition one = decisionIndex.resources.get(r);
      if (one.group() == null && !decisionIndex.graph.isTied(one.id())) {
        chosen.set(r, one.isSharded() ? shardsRest(r) : isSimple(r, kept));
      } else if (!seen.get(r)) {
        Set<Integer> tied = decisionIndex.tiedTo(List.of(r), _ -> true);
        tied.forEach(seen::set);
        if (tied.stream().allMatch(other -> isSimple(other, kept) && isActive(other))
            && constraints.among(tied)) {
          tied.forEach(chosen::set);
        }
      }
    }
    chosen.stream().mapToObj(this::turnOf).sorted(Turn.ORDER).forEach(turns::add);
  }

  /** The members of a group have the turn of their group. */
  private Turn turnOf(int r) {
    ResourceDefinition one = decisionIndex.resources.get(r);
    GroupMembership group = one.group();
    if (group == null) {
      return new Turn(r, priority(r), one.id(), false);
    }
    // The first member brings the others along, so only its priority has to be the group's.
    List<Integer> members = Objects.requireNonNull(decisionIndex.groupOf(r));
    int highest =
        members.get(0) == r ? members.stream().mapToInt(this::priority).max().orElse(0) : 0;
    return new Turn(r, Math.max(0, highest), group.name(), true);
  }

  private boolean isSimple(int r, KeptStickiness kept) {
    return decisionIndex.resources.get(r).cloning() == null
        && ShortcutTerms.allow(decisionIndex.resources.get(r))
        && !kept.concerns(r)
        && needsNoStop(r);
  }

  /** Returns whether all shards of a service run, are spread evenly, and have no reason to move. */
  private boolean shardsRest(int r) {
    ResourceDefinition one = decisionIndex.resources.get(r);
    ResourceStatus known = reported.of(r);
    ClonePolicy cloning = one.cloning();
    if (cloning == null
        || known.active().size() != cloning.max()
        || !cloning.equals(ClonePolicy.shards(cloning.max(), cloning.from()))
        || !ShortcutTerms.allow(one)
        || !ShortcutTerms.allow(known)
        || !one.locations().isEmpty()
        || known.hold() != null
        || !known.unclean().isEmpty()
        || !reported.pins().isEmpty()
        || !decisionIndex.shards.stopped().isEmpty()
        || !decisionIndex.shards.locations().isEmpty()) {
      return false;
    }
    int[] counts = new int[scores.length];
    Set<String> names = new HashSet<>();
    for (ResourceStatus.Place place : known.active()) {
      if (place.phase() != Phase.STARTED || !canRun(r, place.node()) || !names.add(place.name())) {
        return false;
      }
      counts[place.node()]++;
    }
    IntSummaryStatistics spread =
        IntStream.range(0, counts.length)
            .filter(n -> canRun(r, n))
            .map(n -> counts[n])
            .summaryStatistics();
    return spread.getMax() - spread.getMin() <= 1;
  }

  /** Returns the shards of a chosen resource, or nothing if it has none. */
  List<ResourceStatus.Place> shards(int r) {
    return decisionIndex.resources.get(r).isSharded() ? reported.of(r).active() : List.of();
  }

  /**
   * Notes the node of a resource that stays, and {@link DecisionIndex#NOWHERE} for one that is
   * inactive.
   */
  private boolean needsNoStop(int r) {
    ResourceStatus known = reported.of(r);
    ResourceStatus.Hold hold = known.hold();
    if (!ShortcutTerms.allow(known)) {
      return false;
    }
    if (known.active().isEmpty()) {
      places[r] = hold == null ? DecisionIndex.NOWHERE : hold.node();
      return hold == null || (hold.unsure() && decisionIndex.isUp(hold.node()));
    }
    ResourceStatus.Place place = known.active().get(0);
    places[r] = place.node();
    return hold == null
        && known.active().size() == 1
        && !place.isPromoted()
        && !reported.pins().keepsNode(place, decisionIndex)
        && (place.phase() == Phase.STARTED || place.phase() == Phase.STARTING)
        && stays(r, place.node());
  }

  private boolean stays(int r, int node) {
    ResourceDefinition one = decisionIndex.resources.get(r);
    if (!canRun(r, node) || one.stickiness() <= 0) {
      return false;
    }
    if (one.locations().isEmpty()) {
      return true;
    }
    score(one);
    int here = Score.add(scores[node], one.stickiness());
    for (int other = 0; other < scores.length; other++) {
      if (scores[other] > here && canRun(r, other)) {
        return false;
      }
    }
    return here > 0;
  }

  private boolean canRun(int r, int node) {
    return status.isAvailable(node) && decisionIndex.hasCode(r, node);
  }

  private void score(ResourceDefinition one) {
    Arrays.fill(scores, 0);
    // The engine adds the last constraint first, which matters once a sum reaches INFINITY.
    for (int i = one.locations().size() - 1; i >= 0; i--) {
      LocationConstraint location = one.locations().get(i);
      BitSet nodes = decisionIndex.matching(location);
      for (int n = nodes.nextSetBit(0); n >= 0; n = nodes.nextSetBit(n + 1)) {
        scores[n] = Score.add(scores[n], location.score());
      }
    }
  }

  private int priority(int r) {
    return Score.clamp(decisionIndex.resources.get(r).priority());
  }

  boolean contains(int resource) {
    return chosen.get(resource);
  }

  /** Places each chosen resource at its turn during the engine's run. */
  void takeTurnsIn(WorkingSet working) {
    if (turns.isEmpty()) {
      return;
    }
    WorkingNode[] nodes = new WorkingNode[scores.length];
    working.nodes().forEach(node -> nodes[decisionIndex.node(node.name())] = node);
    working.setBeforeAssignment(next -> {
      List<Integer> due = new ArrayList<>();
      for (; turn < turns.size() && (next == null || turns.get(turn).precedes(next)); turn++) {
        due.add(turns.get(turn).resource());
      }
      due.forEach(r -> placeWithOthers(r, nodes));
      if (next == null) {
        last = due;
      } else if (!due.isEmpty()) {
        before.put(next, due);
      }
    });
  }

  private void placeWithOthers(int r, WorkingNode[] nodes) {
    if (!decisionIndex.graph.isTied(decisionIndex.graphId(r))) {
      place(r, nodes);
    } else if (!placed.get(r)) {
      ConstraintGraph.reach(
              List.of(r), one -> constraints.placedWith(one).filter(other -> !placed.get(other)))
          .forEach(one -> place(one, nodes));
    }
  }

  private void place(int r, WorkingNode[] nodes) {
    placed.set(r);
    if (decisionIndex.resources.get(r).isSharded()) {
      places[r] = DecisionIndex.NOWHERE;
      shards(r).stream()
          .map(shard -> nodes[shard.node()])
          .forEach(node -> node.setResourceCount(node.resourceCount() + 1));
      return;
    }
    if (places[r] == DecisionIndex.NOWHERE) {
      places[r] = best(r, nodes);
    }
    if (places[r] != DecisionIndex.NOWHERE) {
      nodes[places[r]].setResourceCount(nodes[places[r]].resourceCount() + 1);
    }
  }

  /** Chooses by score, then by the fewest resources, then by name. */
  private int best(int r, WorkingNode[] nodes) {
    score(decisionIndex.resources.get(r));
    int best = DecisionIndex.NOWHERE;
    for (int n = 0; n < nodes.length; n++) {
      boolean better =
          best == DecisionIndex.NOWHERE
              || scores[n] > scores[best]
              || (scores[n] == scores[best]
                  && nodes[n].resourceCount() < nodes[best].resourceCount());
      if (better && scores[n] >= 0 && canRun(r, n)) {
        best = n;
      }
    }
    return best;
  }

  /** Returns the resources placed just before one of the engine's resources. */
  List<Integer> before(WorkingResource resource) {
    return before.getOrDefault(resource, List.of());
  }

  /** Returns the resources placed after all of the engine's resources. */
  List<Integer> last() {
    return last;
  }

  /** Returns the node of a resource after its turn, or {@link DecisionIndex#NOWHERE}. */
  int node(int resource) {
    return places[resource];
  }

  private boolean isActive(int resource) {
    return !reported.of(resource).active().isEmpty();
  }

  boolean isInactive(int resource) {
    return !isActive(resource) && reported.of(resource).hold() == null;
  }
}
