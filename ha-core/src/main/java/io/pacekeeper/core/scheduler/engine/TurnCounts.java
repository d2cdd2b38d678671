package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How many instances each node gets at each turn of the engine, where a turn places one resource,
 * group or clone. Among equal scores the engine takes the node that has got the fewest so far. So a
 * run on a part of the cluster decides as a run on the whole only if it counts the other turns,
 * too.
 */
public final class TurnCounts {
  /** The number of each turn, by the engine's name of what it places. */
  private final Map<String, Integer> turns = new HashMap<>();

  private final int[][] counts;

  /** A Fenwick tree over the counts, so that a sum does not take longer in a larger cluster. */
  private final int[][] sums;

  /** Takes the order of the turns from a run on the whole cluster. */
  public TurnCounts(Recording whole) {
    whole.counts.keySet().forEach(name -> turns.put(name, turns.size()));
    int nodes = whole.decisionIndex.nodes.size();
    this.counts = new int[turns.size()][nodes];
    this.sums = new int[turns.size() + 1][nodes];
    update(whole);
  }

  /** Replaces the counts of the turns that a run has had. */
  public void update(Recording run) {
    run.counts.forEach(
        (name, now) -> {
          int turn = Objects.requireNonNull(turns.get(name));
          for (int i = turn + 1; i < sums.length; i += i & -i) {
            for (int n = 0; n < now.length; n++) {
              sums[i][n] += now[n] - counts[turn][n];
            }
          }
          counts[turn] = now;
        });
  }

  /** Makes a run count the turns that it lacks, each at its time. */
  public void addTo(WorkingSet working) {
    int[] counted = {0};
    working.setBeforeAssignment(
        next -> {
          Integer turn = next == null ? Integer.valueOf(turns.size()) : turns.get(next.id());
          if (turn != null) {
            for (WorkingNode node : working.nodes()) {
              int lacking = before(turn, node.index()) - before(counted[0], node.index());
              node.setResourceCount(node.resourceCount() + lacking);
            }
            counted[0] = turn + 1;
          }
        });
  }

  private int before(int turn, int node) {
    int sum = 0;
    for (int i = turn; i > 0; i -= i & -i) {
      sum += sums[i][node];
    }
    return sum;
  }

  /** Notes the counts of one run, in which the order of the nodes alone breaks such ties. */
  public static final class Recording implements Consumer<WorkingSet> {
    private final DecisionIndex decisionIndex;
    private final boolean lastNodeWins;
    private final Map<String, int[]> counts = new LinkedHashMap<>();
    private int[] earlier = {};
    private @Nullable WorkingResource placing;

    public Recording(DecisionIndex decisionIndex, boolean lastNodeWins) {
      this.decisionIndex = decisionIndex;
      this.lastNodeWins = lastNodeWins;
    }

    @Override
    public void accept(WorkingSet working) {
      List<WorkingNode> nodes = working.nodes();
      int lead = Integer.MAX_VALUE / (nodes.size() + 1);
      for (WorkingNode node : nodes) {
        node.setResourceCount(lead * (lastNodeWins ? nodes.size() - node.index() : node.index()));
      }
      working.setBeforeAssignment(next -> begin(next, nodes));
    }

    private void begin(@Nullable WorkingResource next, List<WorkingNode> nodes) {
      int[] now = new int[nodes.size()];
      nodes.forEach(node -> now[node.index()] = node.resourceCount());
      // An orphan has no lasting name in the engine, and no part lacks it.
      if (placing != null && !decisionIndex.isOrphan(decisionIndex.ofEngine(placing.id()))) {
        int[] added = new int[now.length];
        Arrays.setAll(added, n -> now[n] - earlier[n]);
        counts.put(placing.id(), added);
      }
      earlier = now;
      placing = next;
    }

    /** Returns whether the turn of a resource has had the same counts in another run. */
    public boolean agreesWith(Recording other, int resource) {
      ResourceDefinition definition = decisionIndex.resources.get(resource);
      GroupMembership group = definition.group();
      String name =
          group != null && definition.cloning() == null
              ? DecisionIndex.groupId(group.name())
              : decisionIndex.engineTop(resource);
      return Arrays.equals(counts.get(name), other.counts.get(name));
    }
  }
}
