package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.assign.PrimitiveAssigner.Chooser;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Spreads shards so that each node gets about the same number. Pacemaker has no equivalent. A score
 * matters here only if it forbids a node or forces a shard onto one. The rules are:
 *
 * <ol>
 *   <li>A shard that is running, or is stopped for a restart, keeps its node.
 *   <li>Any other shard goes to the node with the fewest shards.
 *   <li>The fullest node gives a shard to a node that has at least two fewer. This repeats up to
 *       the configured limit on moves.
 * </ol>
 *
 * <p>Each move makes the numbers more even, so the moves come to an end. The target of a move is
 * not stored: while the shard is stopping, rule 1 no longer applies to it, so the next decision
 * sends it to the emptiest node by rule 2.
 *
 * <p>See {@code docs/design/shards.md#balancing-without-memory}.
 */
final class ShardAssigner {
  private final WorkingClone clone;
  private final List<WorkingNode> nodes;
  private final Assignment assignment;
  private final @Nullable Reasons reasons;
  private final Map<WorkingResource, Shard> shards = new LinkedHashMap<>();

  /**
   * How many shards count for a node without being there, as after a failure. Otherwise a healthy
   * shard would move to fill each gap.
   */
  private final int[] absent;

  /** How many of the shards on one node are absent from another. */
  private final int[][] guests;

  /** The nodes that get a shard only if no other can have it. */
  private final Map<WorkingNode, Drawback> shunned = new HashMap<>();

  /** What speaks against a node, the least first. */
  private enum Drawback {
    NONE,
    STARTS_FAIL,
    UNREADY,
    ROOM_IS_HELD,
    STOPS_A_SERVICE
  }

  /** A primitive with its scores before any colocation. */
  private record Member(
      WorkingPrimitive primitive, AllowedNodes scores, @Nullable List<List<Reason>> reasons) {}

  /**
   * An instance, which may be a group.
   *
   * @param bans the nodes that other shards may use, but not this one
   */
  private record Shard(WorkingResource instance, List<Member> members, BitSet bans) {
    WorkingPrimitive lead() {
      return members.get(0).primitive();
    }

    boolean isBoundTo(WorkingNode node) {
      return members.get(0).scores().score(node.index()) >= Score.INFINITY;
    }
  }

  ShardAssigner(
      WorkingClone clone,
      List<WorkingNode> nodes,
      Assignment assignment,
      @Nullable Reasons reasons) {
    this.clone = clone;
    this.nodes = nodes;
    this.assignment = assignment;
    this.reasons = reasons;
    this.absent = new int[nodes.size()];
    this.guests = new int[nodes.size()][nodes.size()];
  }

  void assign() {
    clone.children().forEach(this::read);
    assignment.room().setAside(clone);
    nodes.stream().filter(clone::isUnready).forEach(node -> shunned.put(node, Drawback.UNREADY));
    for (Colocation colocation : assignment.lists().thisWith(clone)) {
      if (colocation.score() <= -Score.INFINITY && colocation.primaryRole() == Role.UNKNOWN) {
        colocation.primary().runningOn().forEach(node -> shunned.put(node, Drawback.UNREADY));
      }
    }
    for (Colocation colocation : assignment.lists().withThis(clone)) {
      if (colocation.score() <= -Score.INFINITY) {
        colocation
            .dependent()
            .runningOn()
            .forEach(node -> shunned.put(node, Drawback.STOPS_A_SERVICE));
      }
    }
    // Those with the least choice go first, so that the others see where they end up.
    Map<Integer, List<Shard>> homeless = new TreeMap<>();
    for (Shard shard : shards.values()) {
      if (!keep(shard)) {
        homeless.computeIfAbsent(candidates(shard).size(), any -> new ArrayList<>()).add(shard);
      }
    }
    int moves = clone.moves();
    int stopped = 0;
    // So few may be moves for balance. The shards of a lost node need all others.
    if (homeless.values().stream().mapToInt(List::size).sum() <= moves) {
      shunRefusing();
    }
    for (Shard shard : homeless.values().stream().flatMap(List::stream).toList()) {
      if (place(shard, () -> emptiest(shard, candidates(shard)), false) != null) {
        moves--;
      } else if (shard.bans().isEmpty()) {
        stopped++;
      }
    }
    if (moves > 0) {
      reserve(stopped);
      shunRefusing();
      assignment.room().setAsideForStopped();
      balance(moves);
    }
    assignment.room().giveBack();
    clone.clear(ResourceFlag.PROVISIONAL);
  }

  private void read(WorkingResource instance) {
    List<Member> members = new ArrayList<>(1);
    BitSet bans = new BitSet(0);
    for (WorkingResource part :
        instance.children().isEmpty() ? List.of(instance) : instance.children()) {
      members.add(
          new Member(
              (WorkingPrimitive) part,
              part.allowed().copy(),
              reasons == null ? null : reasons.mark(part)));
      for (int n = 0; n < absent.length && part.managed(); n++) {
        if (part.allowed().score(n) < 0 && clone.allowed().score(n) >= 0 && !bans.get(n)) {
          bans.set(n);
          absent[n]++;
        }
      }
    }
    shards.put(instance, new Shard(instance, members, bans));
  }

  /** Returns whether a shard stays on its node. One that is stopping counts as failed. */
  private boolean keep(Shard shard) {
    WorkingNode current = home(shard);
    if (current == null || (shard.lead().managed() && shard.lead().has(ResourceFlag.FAILED))) {
      return false;
    }
    if (place(shard, () -> candidates(shard).contains(current) ? current : null, true) != null) {
      return true;
    }
    takeBack(shard);
    return false;
  }

  private @Nullable WorkingNode home(Shard shard) {
    WorkingNode current = Places.current(shard.instance());
    return current != null
        ? current
        : shard.lead().keptStickiness().keySet().stream()
            .filter(node -> drawback(shard, node) == Drawback.NONE)
            .findFirst()
            .orElse(null);
  }

  /** Keeps places for shards that are stopped, such as for a restart. */
  private void reserve(int places) {
    for (int i = 0; i < places; i++) {
      nodes.stream()
          .filter(this::isOpen)
          .min(Comparator.comparingInt(this::load))
          .ifPresent(node -> absent[node.index()]++);
    }
  }

  private void balance(int most) {
    Map<WorkingNode, Deque<Shard>> givers = new LinkedHashMap<>();
    for (WorkingResource instance : clone.movable()) {
      Shard shard = Objects.requireNonNull(shards.get(instance));
      WorkingNode node = shard.lead().assigned();
      if (node != null && node == Places.current(instance)) {
        givers.computeIfAbsent(node, any -> new ArrayDeque<>()).add(shard);
      }
    }
    int moves = 0;
    while (moves < most && !givers.isEmpty()) {
      WorkingNode from = Collections.max(givers.keySet(), Comparator.comparingInt(this::count));
      Shard shard = Objects.requireNonNull(givers.get(from)).poll();
      if (shard == null || nodes.stream().noneMatch(to -> isOpen(to) && surplus(from, to) > 1)) {
        givers.remove(from);
      } else if (move(shard, from)) {
        moves++;
      }
    }
  }

  private boolean move(Shard shard, WorkingNode from) {
    takeBack(shard);
    Chooser chooser =
        () -> {
          List<WorkingNode> better = candidates(shard);
          better.removeIf(to -> surplus(from, to) < 1 || drawback(shard, to) != Drawback.NONE);
          return better.isEmpty() ? from : emptiest(shard, better);
        };
    return place(shard, chooser, false) != from;
  }

  private void shunRefusing() {
    clone.refusing().forEach(node -> shunned.putIfAbsent(node, Drawback.STARTS_FAIL));
  }

  private Drawback drawback(Shard shard, WorkingNode node) {
    Drawback known =
        shunned.getOrDefault(
            node, clone.isUnreadyFor(shard.instance(), node) ? Drawback.UNREADY : Drawback.NONE);
    return known != Drawback.STOPS_A_SERVICE && assignment.room().isHeld(node, shard.instance())
        ? Drawback.ROOM_IS_HELD
        : known;
  }

  private int surplus(WorkingNode from, WorkingNode to) {
    return count(from) - guests[from.index()][to.index()] - load(to);
  }

  private int count(WorkingNode node) {
    return clone.allowed().count(node.index());
  }

  private int load(WorkingNode node) {
    return count(node) + absent[node.index()];
  }

  private boolean isOpen(WorkingNode node) {
    return node.available()
        && !shunned.containsKey(node)
        && clone.allowed().score(node.index()) >= 0;
  }

  /** Returns the nodes that can run a shard; only those that it is bound to, if any of them can. */
  private List<WorkingNode> candidates(Shard shard) {
    List<WorkingNode> possible = new ArrayList<>(nodes.size());
    List<WorkingNode> bound = new ArrayList<>(0);
    AllowedNodes scores = shard.lead().allowed();
    for (WorkingNode node : nodes) {
      if (node.available() && scores.score(node.index()) >= 0) {
        (shard.isBoundTo(node) ? bound : possible).add(node);
      }
    }
    return bound.isEmpty() ? possible : bound;
  }

  private @Nullable WorkingNode emptiest(Shard shard, List<WorkingNode> candidates) {
    WorkingNode current = Places.current(shard.instance());
    return candidates.isEmpty()
        ? null
        : Collections.min(
            candidates,
            Comparator.<WorkingNode, Drawback>comparing(node -> drawback(shard, node))
                .thenComparingInt(this::load)
                .thenComparing(node -> node != current)
                .thenComparingInt(WorkingNode::resourceCount));
  }

  private @Nullable WorkingNode place(Shard shard, Chooser chooser, boolean trial) {
    if (clone.cloneNodeMax() < clone.cloneMax()) {
      banFullNodes(shard.lead());
    }
    assignment.setChooser(shard.lead(), chooser);
    assignment.assign(shard.instance(), null, trial);
    tally(shard, 1);
    return shard.lead().assigned();
  }

  private void banFullNodes(WorkingPrimitive lead) {
    for (WorkingNode node : nodes) {
      if (count(node) >= clone.cloneNodeMax()) {
        Bans.on(lead, node);
        if (reasons != null) {
          reasons.ban(
              lead,
              node.index(),
              Reason.Kind.CLONE_NODE_MAX,
              Integer.toString(clone.cloneNodeMax()));
        }
      }
    }
  }

  private void takeBack(Shard shard) {
    tally(shard, -1);
    for (Member member : shard.members()) {
      assignment.unassign(member.primitive());
      member.primitive().set(ResourceFlag.PROVISIONAL);
      member.primitive().allowed().assign(member.scores());
      if (reasons != null && member.reasons() != null) {
        reasons.restore(member.primitive(), member.reasons());
      }
    }
    shard.instance().set(ResourceFlag.PROVISIONAL);
  }

  private void tally(Shard shard, int more) {
    WorkingNode node = shard.lead().assigned();
    if (node != null) {
      clone.allowed().setCount(node.index(), count(node) + more);
      for (int n = shard.bans().nextSetBit(0); n >= 0; n = shard.bans().nextSetBit(n + 1)) {
        guests[node.index()][n] += more;
      }
    }
  }
}
