package io.pacekeeper.core.policy.assign;

import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The promotion score of each instance of a promotable clone. Agents set it as a node attribute
 * that is named after the resource.
 */
final class PromotionScores {
  /** The nodes on which some instance of an anonymous clone is active or known to be inactive. */
  private static final class Seen {
    private final @Nullable WorkingPrimitive[] activeOn;
    private final BitSet knownOn = new BitSet();

    Seen(int nodes) {
      activeOn = new WorkingPrimitive[nodes];
    }
  }

  /** By the index of a member in its group; 0 for an instance that is not a group. */
  private final List<Seen> seen = new ArrayList<>();

  PromotionScores(WorkingClone clone, int nodes) {
    for (WorkingResource instance : clone.children()) {
      if (instance instanceof WorkingPrimitive primitive) {
        record(primitive, 0, nodes);
      } else {
        List<? extends WorkingResource> members = instance.children();
        for (int memberIndex = 0; memberIndex < members.size(); memberIndex++) {
          record((WorkingPrimitive) members.get(memberIndex), memberIndex, nodes);
        }
      }
    }
  }

  private void record(WorkingPrimitive primitive, int memberIndex, int nodes) {
    while (seen.size() <= memberIndex) {
      seen.add(new Seen(nodes));
    }
    Seen member = seen.get(memberIndex);
    member.knownOn.or(primitive.knownOn());
    for (WorkingNode node : primitive.runningOn()) {
      if (member.activeOn[node.index()] == null) {
        member.activeOn[node.index()] = primitive;
      }
    }
  }

  /** Returns the promotion score of an instance on a node, or null if none applies. */
  @Nullable Integer of(WorkingResource instance, WorkingNode node) {
    if (instance instanceof WorkingPrimitive primitive) {
      return of(primitive, 0, node);
    }
    Integer sum = null;
    List<? extends WorkingResource> members = instance.children();
    for (int memberIndex = 0; memberIndex < members.size(); memberIndex++) {
      Integer score = of((WorkingPrimitive) members.get(memberIndex), memberIndex, node);
      if (score != null) {
        sum = sum == null ? score : sum + score;
      }
    }
    return sum;
  }

  private @Nullable Integer of(WorkingPrimitive primitive, int memberIndex, WorkingNode node) {
    if (!applies(primitive, memberIndex, node)) {
      return null;
    }
    String name = primitive.historyName() == null ? primitive.id() : primitive.historyName();
    Integer score = score(node, name);
    return score == null && !primitive.has(ResourceFlag.UNIQUE)
        ? score(node, withoutNumber(primitive.id()))
        : score;
  }

  private static @Nullable Integer score(WorkingNode node, String name) {
    Integer known = node.promotionScores().get(name);
    if (known != null) {
      return known;
    }
    String value = node.attribute("master-" + name);
    return value == null ? null : Words.score(value);
  }

  private boolean applies(WorkingPrimitive primitive, int memberIndex, WorkingNode node) {
    AllowedNodes table = primitive.allowed();
    if (!table.contains(node.index()) || table.score(node.index()) < 0) {
      return false;
    }
    if (!primitive.has(ResourceFlag.UNIQUE)) {
      Seen member = seen.get(memberIndex);
      WorkingPrimitive active = member.activeOn[node.index()];
      if (active == primitive || (active == null && member.knownOn.get(node.index()))) {
        return true;
      }
    }
    return (primitive.runningOn().isEmpty() && primitive.knownOn().isEmpty())
        || primitive.runningOn().contains(node)
        || primitive.knownOn().get(node.index());
  }

  private static String withoutNumber(String id) {
    int at = id.lastIndexOf(':');
    return at < 0 ? id : id.substring(0, at);
  }
}
