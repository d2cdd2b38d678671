package io.pacekeeper.core.scheduler.facts;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of a promotable service or group, sorted into the primaries and the others.
 *
 * <p>See {@code docs/design/failures.md#limiting-the-damage-of-a-shared-fault}.
 *
 * @param members the service, or the members of its group
 * @param leaders the uncloned resources that the primary needs on its node, such as an IP address
 * @param max how many primaries the service should have
 * @param primaries the instances that are the primary, or were the primary last
 * @param others the replicas that may be promoted
 * @param forbidden the instances that a location constraint bans from being promoted
 * @param lacksANode whether a node of the cluster is offline, leaving or in standby
 */
public record Replicas(
    List<Integer> members,
    List<Integer> leaders,
    int max,
    List<Replica> primaries,
    List<Replica> others,
    List<Replica> forbidden,
    boolean lacksANode) {

  /** Returns the copies of a resource, or null if it is not the first member of such a service. */
  public static @Nullable Replicas of(DecisionIndex decisionIndex, IntPredicate available, int r) {
    ClonePolicy cloning = decisionIndex.resources.get(r).cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    if (promotion == null || decisionIndex.isOrphan(r)) {
      return null;
    }
    List<Integer> members = Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r));
    if (members.get(0) != r
        || !members.stream()
            .map(decisionIndex.resources::get)
            .allMatch(Primaries::hasDefaultRules)) {
      return null;
    }
    Reader reader = new Reader(decisionIndex, members);
    List<Replica> all = new ArrayList<>();
    for (int n = 0; n < decisionIndex.nodes.size(); n++) {
      all.add(reader.copy(n));
    }
    List<Replica> primaries =
        all.stream()
            .filter(replica -> replica.isPromoted() || replica.token() > 0)
            .sorted(
                Comparator.comparing(Replica::isPromoted)
                    .thenComparing(
                        replica -> !wasReplaced(decisionIndex, r, replica.node(), replica.token()))
                    .thenComparingLong(Replica::token)
                    .reversed())
            .limit(promotion.max())
            .toList();
    BitSet forbidden = reader.nodesWith(score -> score <= -Score.INFINITY);
    boolean lacksANode = all.removeIf(replica -> !available.test(replica.node()));
    List<Replica> banned = all.stream().filter(replica -> forbidden.get(replica.node())).toList();
    all.removeAll(banned);
    return new Replicas(
        members,
        reader.leaders,
        promotion.max(),
        all.stream().filter(primaries::contains).toList(),
        all.stream().filter(replica -> !primaries.contains(replica)).toList(),
        banned,
        lacksANode);
  }

  /**
   * Returns whether another node has taken over from the primary that was promoted on {@code node}
   * with this fencing token. That is so if a {@link LastPrimary} record has a newer token, and no
   * such record names {@code node}. The second condition matters if a service has several
   * primaries, because a newer token may then just belong to one of the other primaries.
   */
  static boolean wasReplaced(DecisionIndex index, int r, int node, long token) {
    List<LastPrimary> recorded = index.lastPrimaries.get(index.resources.get(r).id());
    return recorded.stream().noneMatch(last -> index.node(last.node()) == node)
        && recorded.stream().anyMatch(last -> last.token() > token);
  }

  /** Returns the instances that no location constraint bans from being promoted. */
  public Stream<Replica> allowed() {
    return Stream.concat(primaries.stream(), others.stream());
  }

  /** Returns the highest score of some other copies, including those that are down for failures. */
  public OptionalLong bestScore(List<Replica> replicas) {
    return replicas.stream()
        .filter(replica -> replica.hasScore() && (replica.isActive() || replica.banned()))
        .mapToLong(this::rank)
        .max();
  }

  /** A former primary that is down has at least the data that its successor copied from it. */
  public long rank(Replica replica) {
    long copied = primaries.stream().mapToLong(Replica::replicaScore).max().orElse(0);
    return replica.token() > 0 && !replica.isStarted()
        ? Math.max(replica.score(), copied)
        : replica.score();
  }

  /**
   * Returns the location constraints that ban a {@link #forbidden} instance from being promoted.
   */
  public List<LocationConstraint> bansOf(Replica replica, DecisionIndex decisionIndex) {
    return locations(replica, decisionIndex, score -> score <= -Score.INFINITY).toList();
  }

  /**
   * Returns how strongly the location constraints prefer an instance's node: the sum of their
   * scores for the primary and for the resources that the primary needs.
   */
  public long preferenceFor(Replica replica, DecisionIndex decisionIndex) {
    return locations(replica, decisionIndex, score -> true)
        .mapToLong(LocationConstraint::score)
        .sum();
  }

  private Stream<LocationConstraint> locations(
      Replica replica, DecisionIndex decisionIndex, IntPredicate score) {
    return locationsOn(replica.node(), decisionIndex).filter(one -> score.test(one.score()));
  }

  /** Returns the location constraints that concern a primary on this node, or what it needs. */
  Stream<LocationConstraint> locationsOn(int node, DecisionIndex decisionIndex) {
    return new Reader(decisionIndex, members)
        .locations(score -> true)
        .filter(location -> decisionIndex.matching(location).get(node));
  }

  /**
   * Returns whether a resource that failures had banned from a node is being started there again.
   */
  public static boolean isRetrying(ResourceState state) {
    return state.retry() != null && ReportedResources.failcount(state) == 0;
  }

  private static final class Reader {
    private final DecisionIndex decisionIndex;
    private final List<Integer> members;
    private final List<Integer> leaders = new ArrayList<>();

    /** The members, and the other clones that a copy needs on its node. */
    private final List<Integer> clones = new ArrayList<>();

    private final BitSet pinned;

    Reader(DecisionIndex decisionIndex, List<Integer> members) {
      this.decisionIndex = decisionIndex;
      this.members = members;
      members.stream()
          .flatMap(r -> decisionIndex.graph.neededOnItsNode(definition(r).id()).stream())
          .distinct()
          .map(decisionIndex::resource)
          .filter(r -> r >= 0)
          .forEach(r -> (definition(r).cloning() == null ? leaders : clones).add(r));
      pinned = nodesWith(score -> score >= Score.INFINITY);
    }

    /** Returns the nodes that a location of the role or of a leader names with such a score. */
    BitSet nodesWith(IntPredicate score) {
      BitSet nodes = new BitSet();
      locations(score).forEach(location -> nodes.or(decisionIndex.matching(location)));
      return nodes;
    }

    Stream<LocationConstraint> locations(IntPredicate score) {
      return Stream.concat(members.stream(), leaders.stream())
          .flatMap(r -> definition(r).locations().stream())
          .filter(location -> location.role() != Role.UNPROMOTED && score.test(location.score()));
    }

    Replica copy(int n) {
      List<Integer> needs =
          Stream.concat(clones.stream(), leaders.stream())
              .filter(r -> !members.contains(r))
              .toList();
      return new Replica(
          n,
          members.stream().map(r -> state(r, n)).toList(),
          clones.stream().anyMatch(r -> state(r, n).promotion().recovering() || isBanned(r, n)),
          Stream.concat(clones.stream(), leaders.stream()).anyMatch(r -> isBanned(r, n)),
          needs.stream().anyMatch(r -> isBanned(r, n)),
          leaders.stream().anyMatch(r -> isRetrying(state(r, n))),
          workedUntil(n),
          Stream.concat(members.stream(), leaders.stream())
              .anyMatch(r -> state(r, n).promotion().tried()),
          // "exhausted": the same test as for "tried" above, limited to members that this node has
          // released and to needed resources that have a failure count. Releases and failure counts
          // expire after five minutes, which limits how long a promotion waits for a replica to
          // restart.
          Stream.concat(
                  members.stream().filter(r -> isReleased(r, n)),
                  needs.stream().filter(r -> state(r, n).failcount() > 0))
              .anyMatch(r -> state(r, n).promotion().tried()),
          members.stream().anyMatch(r -> isReleased(r, n)),
          pinned.get(n));
    }

    private @Nullable Instant workedUntil(int n) {
      Instant last = null;
      for (int r : Iterables.concat(clones, leaders)) {
        ResourceState state = state(r, n);
        // A resource counts here if failures have banned it. It also counts after a restart has
        // ended that ban, because the primary's score can be compared with the replicas' scores
        // only after the restart.
        boolean restarted =
            state.failcount() >= Failure.LIMIT
                && state.promotion().recovering()
                && (!members.contains(r) || isReleased(r, n));
        if (isBanned(r, n) || restarted) {
          Failure failure = state.failure();
          if (failure == null
              || failure.operation() != Operation.MONITOR
              || failure.timedOut()
              || state.unproven()) {
            return null;
          }
          last = last == null || failure.at().isAfter(last) ? failure.at() : last;
        }
      }
      return last;
    }

    private boolean isReleased(int r, int n) {
      Long token = decisionIndex.nodes.get(n).released().get(definition(r).id());
      return token != null && state(r, n).promotion().token() <= token;
    }

    private boolean isBanned(int r, int n) {
      ResourceState state = state(r, n);
      // The status simulates the absence of a failing instance by removing its code from the node.
      return state.retry() != null || (state.unproven() && !decisionIndex.hasCode(r, n));
    }

    private ResourceState state(int r, int n) {
      return decisionIndex.nodes.get(n).resource(definition(r).id());
    }

    private ResourceDefinition definition(int r) {
      return decisionIndex.resources.get(r);
    }
  }
}
