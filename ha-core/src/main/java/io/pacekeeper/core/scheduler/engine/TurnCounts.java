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
 * Lets a decision about a part of the cluster break ties as a decision about the whole would. The
 * policy engine places one resource, group or clone after the other, and each such placement is
 * called a turn. Among nodes with equal scores, the engine chooses the one with the fewest
 * instances so far. So this class records how many instances each turn has put on each node, and
 * supplies these counts for the resources outside the part.
 */
public final class TurnCounts {
  /**
   * The position of each resource, group or clone in the engine's order of placement, by its id.
   */
  private final Map<String, Integer> turns = new HashMap<>();

  private final int[][] counts;

  /**
   * A Fenwick tree over {@code counts}. It tells in O(log n) how many instances each node has got
   * before a given position in the order of placement.
   */
  private final int[][] sums;

  /**
   * Takes the order of placement and the initial counts from a decision about the whole cluster.
   */
  public TurnCounts(Recording whole) {
    whole.counts.keySet().forEach(name -> turns.put(name, turns.size()));
    int nodes = whole.decisionIndex.nodes.size();
    this.counts = new int[turns.size()][nodes];
    this.sums = new int[turns.size() + 1][nodes];
    update(whole);
  }

  /**
   * Updates the stored counts for the resources, groups and clones that one call of the engine has
   * placed.
   */
  public void update(Recording pass) {
    pass.counts.forEach((name, now) -> {
      int turn = Objects.requireNonNull(turns.get(name));
      for (int i = turn + 1; i < sums.length; i += i & -i) {
        for (int n = 0; n < now.length; n++) {
          sums[i][n] += now[n] - counts[turn][n];
        }
      }
      counts[turn] = now;
    });
  }

  /**
   * Prepares the engine for a decision about a part of the cluster. Before each placement, adds to
   * each node's load the instances outside the part that would have been placed by then.
   */
  public void addTo(WorkingSet working) {
    int[] counted = {0};
    working.setBeforeAssignment(next -> {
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

  /**
   * Records how many instances of each resource, group or clone one call of the engine puts on each
   * node. During that call, the engine chooses among nodes with equal scores by their order instead
   * of their load.
   */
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
      // Skip resources that are no longer declared. Their ids in the engine are not stable, and
      // every part of the cluster includes them anyway.
      if (placing != null && !decisionIndex.isOrphan(decisionIndex.ofEngine(placing.id()))) {
        int[] added = new int[now.length];
        Arrays.setAll(added, n -> now[n] - earlier[n]);
        counts.put(placing.id(), added);
      }
      earlier = now;
      placing = next;
    }

    /**
     * Returns whether both recordings put the same number of a resource's instances on each node.
     */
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
