package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * The sum of what all dependents of a resource add to the score of each node, with the lowest and
 * highest value on the way. It replaces adding them one by one as long as no value on the way
 * reaches a limit.
 *
 * <p>Example: dependents add 100, -30 and 50 for node1. The sum is 120, the lowest value on the way
 * 70, the highest 120. If the resource has 10 for node1, no value on the way is negative, so the
 * sum can be used.
 */
final class ColocationScoreSum {
  /** Whether the sum can be used. */
  enum State {
    STALE,
    IN_THE_MAKING,
    KNOWN,
    /** The dependents must be added one by one. */
    UNKNOWABLE
  }

  /** Beyond this, no sum can stay within the limits. */
  private static final int FAR = 4 * Score.INFINITY;

  private final WorkingResource resource;
  private final float factor;
  private final int[] total;
  private final int[] lowest;
  private final int[] highest;
  private final boolean[] banned;
  private final boolean[] forced;
  private final List<ColocationScoreSum> users = new ArrayList<>(1);
  private State state = State.STALE;
  private int next;
  private int count;

  /**
   * Creates a sum without value.
   *
   * @param factor the part of the dependents' scores that counts
   */
  ColocationScoreSum(WorkingResource resource, float factor, int nodes) {
    this.resource = resource;
    this.factor = factor;
    total = new int[nodes];
    lowest = new int[nodes];
    highest = new int[nodes];
    banned = new boolean[nodes];
    forced = new boolean[nodes];
  }

  WorkingResource resource() {
    return resource;
  }

  float factor() {
    return factor;
  }

  State state() {
    return state;
  }

  /** Returns the number of resources in this sum, each as often as it counts. */
  int count() {
    return count;
  }

  /** Returns the index of the next colocation to add. */
  int next() {
    return next;
  }

  void skip() {
    next++;
  }

  void begin() {
    state = State.IN_THE_MAKING;
    next = 0;
    count = 0;
    Arrays.fill(total, 0);
    Arrays.fill(lowest, FAR);
    Arrays.fill(highest, -FAR);
    Arrays.fill(banned, false);
    Arrays.fill(forced, false);
  }

  void end(boolean known) {
    state = known ? State.KNOWN : State.UNKNOWABLE;
  }

  void count(int more) {
    count += more;
  }

  /** Adds the score of one dependent. */
  void add(int node, int score) {
    banned[node] |= score <= -Score.INFINITY;
    forced[node] |= score >= Score.INFINITY;
    total[node] = limited(total[node] + score);
    lowest[node] = Math.min(lowest[node], total[node]);
    highest[node] = Math.max(highest[node], total[node]);
  }

  /** Appends another sum. */
  void add(ColocationScoreSum other) {
    if (other.count == 0) {
      return;
    }
    count += other.count;
    for (int node = 0; node < total.length; node++) {
      banned[node] |= other.banned[node];
      forced[node] |= other.forced[node];
      lowest[node] = Math.min(lowest[node], limited(total[node] + other.lowest[node]));
      highest[node] = Math.max(highest[node], limited(total[node] + other.highest[node]));
      total[node] = limited(total[node] + other.total[node]);
    }
  }

  private static int limited(int score) {
    return Math.clamp(score, -FAR, FAR);
  }

  /**
   * Adds the sum to the scores of a table.
   *
   * @param nonnegative whether positive scores must not become negative
   * @return false if adding one by one could give another result; then nothing was added
   */
  boolean addTo(AllowedNodes table, List<WorkingNode> nodes, boolean nonnegative) {
    boolean usable = count == 0;
    for (int node = 0; node < total.length; node++) {
      int score = table.score(node);
      if (!table.contains(node) || score == -Score.INFINITY) {
        continue;
      }
      if (!staysWithin(node, score, nonnegative)) {
        return false;
      }
      boolean stays = score >= Score.INFINITY || score + lowest[node] >= 0;
      usable |= stays && !banned[node] && nodes.get(node).available();
    }
    for (int node = 0; usable && node < total.length; node++) {
      int score = table.score(node);
      if (table.contains(node) && score > -Score.INFINITY && count > 0) {
        table.put(node, banned[node] ? -Score.INFINITY : after(score, node));
      }
    }
    return usable;
  }

  private int after(int score, int node) {
    return score >= Score.INFINITY ? score : score + total[node];
  }

  private boolean staysWithin(int node, int score, boolean nonnegative) {
    if (score < -Score.INFINITY) {
      return false;
    }
    if (banned[node]) {
      return !nonnegative;
    }
    if (forced[node]) {
      return false;
    }
    if (score >= Score.INFINITY || count == 0) {
      return true;
    }
    int low = score + lowest[node];
    int high = score + highest[node];
    if (low <= -Score.INFINITY || high >= Score.INFINITY) {
      return false;
    }
    return !nonnegative || (score >= 0 ? low >= 0 : high < 0);
  }

  /** Registers a sum that contains this one. */
  void addUser(ColocationScoreSum user) {
    users.add(user);
  }

  /** Invalidates all sums that contain this one. */
  void forgetUsers() {
    Deque<ColocationScoreSum> open = new ArrayDeque<>(users);
    users.clear();
    while (!open.isEmpty()) {
      ColocationScoreSum sum = open.pop();
      if (sum.state != State.STALE) {
        sum.state = State.STALE;
        open.addAll(sum.users);
        sum.users.clear();
      }
    }
  }
}
