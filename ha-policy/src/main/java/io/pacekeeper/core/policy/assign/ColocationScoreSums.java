package io.pacekeeper.core.policy.assign;

import io.pacekeeper.core.policy.constraint.ColocationLists;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each {@link ColocationScoreSum} of a resource, so that a chain of colocations is not walked
 * again from each of its links. A sum is made from those of the next resources and made again after
 * a change. There is one for each part of the scores that has been asked for.
 *
 * <p>There is no sum where colocations form a circle, use an attribute or push apart, nor for
 * promotable clones, which are left out while their own promotions are decided.
 */
final class ColocationScoreSums {
  /** Chains of optional colocations ask for many parts; further ones are added one by one. */
  private static final int MAX_FACTORS = 16;

  private final List<WorkingNode> nodes;
  private final ColocationLists lists;
  private final @Nullable Known[] known;
  private final boolean towardsPrimaries;

  /**
   * Creates an empty collection.
   *
   * @param towardsPrimaries whether to follow what a resource depends on instead of its dependents
   */
  ColocationScoreSums(WorkingSet working, ColocationLists lists, boolean towardsPrimaries) {
    this.towardsPrimaries = towardsPrimaries;
    this.lists = lists;
    nodes = working.nodes();
    known = new Known[working.everyResource().size()];
  }

  /** The sums of one resource. */
  private static final class Known {
    private final List<ColocationScoreSum> sums = new ArrayList<>(1);
    private boolean watched;

    /** Invalidates the sums that contain the scores of this resource when those scores change. */
    void watch(AllowedNodes table) {
      if (!watched) {
        watched = true;
        table.watch(() -> {
          watched = false;
          sums.forEach(ColocationScoreSum::forgetUsers);
        });
      }
    }
  }

  /**
   * Returns the sum for a resource; null if its dependents must be added one by one.
   *
   * @param factor the part of the resource's own scores that counts
   */
  @Nullable ColocationScoreSum after(WorkingResource resource, float factor) {
    ColocationScoreSum sum = of(resource, factor);
    if (sum == null) {
      return null;
    }
    if (sum.state() == ColocationScoreSum.State.STALE) {
      make(sum);
    }
    return sum.state() == ColocationScoreSum.State.KNOWN ? sum : null;
  }

  private @Nullable ColocationScoreSum of(WorkingResource resource, float factor) {
    List<ColocationScoreSum> sums = known(resource).sums;
    for (ColocationScoreSum sum : sums) {
      if (sum.factor() == factor) {
        return sum;
      }
    }
    if (sums.size() == MAX_FACTORS) {
      return null;
    }
    ColocationScoreSum sum = new ColocationScoreSum(resource, factor, nodes.size());
    sums.add(sum);
    return sum;
  }

  private Known known(WorkingResource resource) {
    Known here = known[resource.index()];
    if (here == null) {
      here = new Known();
      known[resource.index()] = here;
    }
    return here;
  }

  private void make(ColocationScoreSum wanted) {
    Deque<ColocationScoreSum> open = new ArrayDeque<>();
    wanted.begin();
    open.push(wanted);
    while (!open.isEmpty()) {
      ColocationScoreSum sum = open.getFirst();
      List<Colocation> colocations = following(sum.resource());
      if (sum.next() == colocations.size()) {
        sum.end(true);
        open.pop();
        continue;
      }
      Colocation colocation = colocations.get(sum.next());
      WorkingResource other = ColocationScoreMerger.firstOf(other(colocation));
      if (other == null
          || (!towardsPrimaries && !Preferences.influences(colocation, colocation.primary()))) {
        sum.skip();
        continue;
      }
      ColocationScoreSum next =
          canBeSummed(colocation) ? of(other, Preferences.factor(sum.factor(), colocation)) : null;
      if (next != null && next.state() == ColocationScoreSum.State.STALE) {
        next.begin();
        open.push(next);
      } else if (next != null && next.state() == ColocationScoreSum.State.KNOWN) {
        add(sum, colocation, next);
      } else {
        if (next != null) {
          next.addUser(sum);
        }
        sum.end(false);
        open.pop();
      }
    }
  }

  /** Returns the colocations that lead on from a resource. */
  List<Colocation> following(WorkingResource resource) {
    return towardsPrimaries ? lists.thisWith(resource) : lists.withThis(resource);
  }

  private WorkingResource other(Colocation colocation) {
    return towardsPrimaries ? colocation.primary() : colocation.dependent();
  }

  private boolean canBeSummed(Colocation colocation) {
    return colocation.attribute() == null
        && colocation.score() > 0
        && !(other(colocation) instanceof WorkingClone clone && clone.promotable());
  }

  /** Adds the scores of the next resource, and those of all that follow from it. */
  private void add(ColocationScoreSum sum, Colocation colocation, ColocationScoreSum next) {
    AllowedNodes table = Preferences.scores(next.resource(), colocation);
    for (int node = 0; node < nodes.size(); node++) {
      int score = ColocationScoreMerger.own(table, nodes.get(node));
      sum.add(node, ColocationScoreMerger.scaled(score, next.factor()));
    }
    known(next.resource()).watch(next.resource().allowed());
    next.addUser(sum);
    sum.add(next);
    sum.count(1);
    sum.skip();
  }
}
