package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent.MoveCause;
import java.util.ArrayList;
import java.util.List;

/**
 * Why a resource moves: why it has left its node, and what has happened on its way. An example is
 * "ann asked to move search to node1, but the start of search failed on node1".
 */
record MoveReason(List<Fact> facts) {
  static final MoveReason NONE = new MoveReason(List.of());

  /** A service may fail on many nodes before it runs. The first fact and the last ones are kept. */
  private static final int MAX_FACTS = 5;

  MoveReason {
    facts = List.copyOf(facts);
  }

  static MoveReason of(Fact fact) {
    return new MoveReason(List.of(fact));
  }

  /** Returns this reason with one more fact, unless it has that fact already. */
  MoveReason and(Fact fact) {
    if (facts.contains(fact)) {
      return this;
    }
    List<Fact> all = new ArrayList<>(facts);
    all.add(fact);
    if (all.size() > MAX_FACTS) {
      all.remove(1);
    }
    return new MoveReason(all);
  }

  boolean isEmpty() {
    return facts.isEmpty();
  }

  /**
   * Returns the cause of the last mishap. So a failover whose first start fails counts once as
   * {@code NODE_LOST}, and its second start counts as {@code FAILURE}.
   */
  MoveCause cause() {
    for (Fact fact : facts.reversed()) {
      if (fact.cause() != MoveCause.PLACEMENT) {
        return fact.cause();
      }
    }
    return MoveCause.PLACEMENT;
  }

  String words() {
    StringBuilder words = new StringBuilder();
    for (int i = 0; i < facts.size(); i++) {
      Fact fact = facts.get(i);
      if (i == 0) {
        words.append(fact.words());
      } else if (fact instanceof Fact.Failed failed && failed.repeats(facts.get(i - 1))) {
        words.append(", ").append(failed.node());
      } else {
        words.append(thwarts(fact, facts.get(i - 1)) ? ", but " : ", and ").append(fact.words());
      }
    }
    return words.toString();
  }

  private static boolean thwarts(Fact later, Fact earlier) {
    return earlier instanceof Fact.Asked asked
        && asked.request().kind().attracts()
        && (later instanceof Fact.Failed || later instanceof Fact.TargetGone);
  }
}
