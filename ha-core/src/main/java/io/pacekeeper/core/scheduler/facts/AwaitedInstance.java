package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance that does not run, and for which the vacant role of the primary waits, because it has
 * more data than every running replica. That is the last primary, unless the best replica has
 * outlived it. Otherwise it is the instance with the best remembered score, if that score would
 * win.
 *
 * <p>See {@code docs/design/failures.md#waiting-for-the-best-instance}.
 *
 * @param node the cluster may no longer list it, as when it has left while the service was disabled
 * @param score its last score as a replica; null for a last primary, which counts as the best
 */
public record AwaitedInstance(String node, @Nullable Long score) {

  /** Returns the instances that a service waits for. Only several last primaries are several. */
  public static List<AwaitedInstance> of(
      Replicas replicas, DecisionIndex index, IntPredicate available) {
    String id = index.resources.get(replicas.members().getFirst()).id();
    ReplicaScores known =
        ReplicaScores.of(id, index.lastPrimaries.get(id), index.replicaScores.get(id));
    return known == null || known.hasWaitedEnough()
        ? List.of()
        : new Finder(replicas, index, available, known).find();
  }

  /** Returns the last primary if it has been down, has started again, and may get the role now. */
  public static Optional<Replica> returned(Replicas replicas, DecisionIndex index) {
    int r = replicas.members().getFirst();
    String id = index.resources.get(r).id();
    ReplicaScores known =
        ReplicaScores.of(id, index.lastPrimaries.get(id), index.replicaScores.get(id));
    if (known == null
        || known.hasWaitedEnough()
        || replicas.allowed().anyMatch(one -> one.isPromoted() || one.pinned())) {
      return Optional.empty();
    }
    return replicas
        .allowed()
        .filter(one -> one.isStarted() && one.upSince() > known.promotion())
        .filter(one -> !one.isOusted() && !one.released() && one.score() >= 0)
        .filter(one ->
            index.lastPrimaries.get(id).stream()
                .anyMatch(last -> index.node(last.node()) == one.node()))
        .max(Comparator.comparingLong(Replica::score));
  }

  /**
   * Returns the awaited instances, given the nodes that are online, and neither leaving nor in
   * standby.
   */
  public static List<AwaitedInstance> of(String service, DecisionIndex index) {
    Replicas replicas = replicasOf(service, index);
    return replicas == null ? List.of() : of(replicas, index, n -> isUsable(index.nodes.get(n)));
  }

  /** Returns the replicas on those nodes, or null if the resource has none that could wait. */
  public static @Nullable Replicas replicasOf(String service, DecisionIndex index) {
    int r = index.resource(service);
    return r < 0 ? null : Replicas.of(index, n -> isUsable(index.nodes.get(n)), r);
  }

  private static boolean isUsable(NodeState node) {
    return node.membership() == NodeState.Membership.ONLINE && !node.standby() && !node.leaving();
  }

  /**
   * Returns whether a replica is a primary that merely restarts, or that has come back with the
   * best score. It never waits, because only the rules for failures decide whether it gives way.
   */
  public static boolean keepsItsClaim(Replica replica, Replicas replicas, DecisionIndex index) {
    int r = replicas.members().getFirst();
    boolean best =
        replica.isStarted()
            && index.replicaScores.get(index.resources.get(r).id()).stream()
                .flatMap(known -> known.absent().stream())
                .noneMatch(absent -> absent.score() != null && absent.score() > replica.score());
    return replica.isPromoted()
        || (replicas.primaries().contains(replica)
            && (best || (replica.isUp() && replica.upSince() <= replica.token()))
            && !Replicas.wasReplaced(index, r, replica.node(), replica.token()));
  }

  private record Finder(
      Replicas replicas, DecisionIndex index, IntPredicate available, ReplicaScores known) {

    List<AwaitedInstance> find() {
      if (nodes().anyMatch(this::runsAPrimary)) {
        return List.of();
      }
      Optional<AwaitedInstance> better = bestAbsent();
      List<AwaitedInstance> last =
          survivors().anyMatch(survivor -> wouldBeChosen(survivor, better))
              ? List.of()
              : lastPrimaries()
                  .filter(node -> !known.hasForgotten(node))
                  .filter(node -> mayBePromoted(node) && !hasAnswered(index.node(node)))
                  .map(node -> new AwaitedInstance(node, /* score= */ null))
                  .toList();
      return last.isEmpty() ? better.stream().toList() : last;
    }

    private boolean runsAPrimary(int n) {
      NodeState node = index.nodes.get(n);
      ResourceState state = state(n);
      PromotionState.Stage stage = state.promotion().stage();
      if (!available.test(n)) {
        return stage.isPossiblyPromoted()
            && (node.maintenance() || node.membership() == NodeState.Membership.PENDING);
      }
      return stage.isPossiblyPromoted()
          && stage != PromotionState.Stage.DEMOTING
          && state.phase() != Phase.FAILED
          && replicas
              .allowed()
              .anyMatch(one -> one.node() == n && !one.banned() && !one.released());
    }

    /** Returns the instances that have been up since before the last primary ended. */
    private Stream<Replica> survivors() {
      // No promotion comes before this primary's demotion, which then shows that it was alive.
      boolean stillAlive =
          lastPrimaries()
              .filter(this::isOnline)
              .anyMatch(node -> state(index.node(node)).promotion().stage().isPossiblyPromoted());
      return replicas
          .allowed()
          .filter(replica -> replica.isUp() && replica.score() >= 0)
          .filter(replica ->
              (stillAlive && known.isBeforeTheVacancy(replica.upSince()))
                  || replica.upSince() <= known.followedUpTo()
                  || replica.token() > known.promotion());
    }

    /** Returns whether no other instance has more data and would get the role for that. */
    private boolean wouldBeChosen(Replica replica, Optional<AwaitedInstance> better) {
      return running().noneMatch(one -> one.score() > replica.score() && rank(one) > rank(replica))
          && better.stream()
              .filter(one -> index.node(one.node()) != replica.node())
              .noneMatch(one -> rank(one) > rank(replica));
    }

    private Stream<Replica> running() {
      return replicas
          .allowed()
          .filter(replica -> replica.isStarted() && replica.dataScore() >= 0)
          .filter(replica -> !keepsItsClaim(replica, replicas, index));
    }

    /**
     * Returns whether the last primary's instance has started again, even if it has failed since.
     * If it cannot start in the JVM in which it was the primary, the rules for failures decide.
     */
    private boolean hasAnswered(int n) {
      return replicas
          .allowed()
          .filter(replica -> replica.node() == n)
          .anyMatch(replica ->
              replica.isStarted()
                  || (replica.failsToStart()
                      ? replica.token() > 0
                      : replica.token() == 0 && hasFailedSinceThePromotion(replica)));
    }

    private boolean hasFailedSinceThePromotion(Replica replica) {
      ResourceState state = replica.states().getFirst();
      return replica.hasFailedLately()
          && state.token() > known.promotion()
          && (state.phase() == Phase.STOPPED || state.phase() == Phase.FAILED);
    }

    private Optional<AwaitedInstance> bestAbsent() {
      Optional<Replica> chosen =
          running()
              .max(Comparator.<Replica>comparingLong(this::rank).thenComparingLong(Replica::score));
      // A preference alone is no reason to wait, because it saves no data.
      long least = chosen.map(replica -> replica.score() + 1).orElse(0L);
      long bestRunning = chosen.map(this::rank).orElse(Long.MIN_VALUE);
      return known.absent().stream()
          .map(absent -> new AwaitedInstance(absent.node(), absent.score()))
          .filter(one -> one.score() != null && one.score() >= least)
          .filter(one -> mayBePromoted(one.node()) && !isStarted(index.node(one.node())))
          // Of equals, one that can start now ends the wait soonest.
          .max(Comparator.<AwaitedInstance>comparingLong(this::rank).thenComparing(this::canStart))
          .filter(best -> rank(best) > bestRunning)
          .filter(best -> !isLeftToTheRulesForFailures(best));
    }

    private boolean canStart(AwaitedInstance absent) {
      return isOnline(absent.node()) && available.test(index.node(absent.node()));
    }

    /** Those rules let a failing primary give way only to the best replica that they know of. */
    private boolean isLeftToTheRulesForFailures(AwaitedInstance absent) {
      List<Replica> reported =
          replicas.others().stream()
              .filter(one -> one.node() == index.node(absent.node()))
              .toList();
      return replicas.primaries().stream().anyMatch(one -> keepsItsClaim(one, replicas, index))
          && replicas.bestScore(reported).orElse(-1) >= Objects.requireNonNull(absent.score());
    }

    private long rank(Replica running) {
      return running.score() + preference(index.nodeName(running.node()));
    }

    private long rank(AwaitedInstance absent) {
      return Objects.requireNonNull(absent.score()) + preference(absent.node());
    }

    private boolean isStarted(int n) {
      return replicas.allowed().anyMatch(replica -> replica.node() == n && replica.isStarted());
    }

    private boolean mayBePromoted(String node) {
      return (!isOnline(node) || index.hasCode(replicas.members().getFirst(), index.node(node)))
          && locations(node).noneMatch(location -> location.score() <= -Score.INFINITY);
    }

    private long preference(String node) {
      return locations(node).mapToLong(LocationConstraint::score).sum();
    }

    /** A rule cannot judge a node that is gone, because the node's attributes have gone with it. */
    private Stream<LocationConstraint> locations(String node) {
      int n = index.node(node);
      return n < 0
          ? Stream.empty()
          : replicas.locationsOn(n, index).filter(one -> isOnline(node) || one.rule() == null);
    }

    private boolean isOnline(String node) {
      int n = index.node(node);
      return n >= 0 && index.nodes.get(n).membership() == NodeState.Membership.ONLINE;
    }

    private Stream<String> lastPrimaries() {
      return index.lastPrimaries.get(known.resource()).stream().map(LastPrimary::node);
    }

    private IntStream nodes() {
      return IntStream.range(0, index.nodes.size());
    }

    private ResourceState state(int n) {
      return index.nodes.get(n).resource(known.resource());
    }
  }
}
