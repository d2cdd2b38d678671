package io.pacekeeper.core.controller.roster;

import com.google.common.collect.Sets;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes with new names that have taken the place of absent ones. Each name replaces at
 * most one node. The reasons for the rules are in {@code docs/decisions/0027-forgetting-nodes.md}.
 */
final class Replacements {
  /** How long before the end of a node a rollout may have started its replacement. */
  private static final Duration SURGE = Duration.ofMinutes(5);

  /** Nodes that arrive within this time were started together, and do not replace each other. */
  private static final Duration TOGETHER = Duration.ofMinutes(1);

  private final List<KnownNode> known;
  private final Function<KnownNode, Instant> ends;

  /** The nodes that have not replaced one yet, the oldest first. */
  private final List<KnownNode> unused;

  /** The transactions that ended leases. */
  private final List<Long> departures = new ArrayList<>();

  /** By absent incarnation, the largest share of its resources that a former bystander had. */
  private final Map<String, Integer> shares = new HashMap<>();

  /**
   * Looks at a cluster.
   *
   * @param known the nodes that it lists
   * @param ends returns from when on an absent node was certainly gone
   */
  Replacements(Documents documents, List<KnownNode> known, Function<KnownNode, Instant> ends) {
    this.known = known;
    this.ends = ends;
    Set<String> used = new HashSet<>();
    for (Stored stored : documents.all(Kind.LEASE)) {
      LeaseDocument lease = stored.as(LeaseDocument.class);
      if (lease != null && lease.state().isOver()) {
        departures.add(stored.modified());
        lease
            .stoodBy()
            .forEach((incarnation, share) -> shares.merge(incarnation, share, Math::max));
        used.add(Objects.requireNonNullElse(lease.replacedBy(), ""));
      }
    }
    unused = new ArrayList<>(known);
    unused.removeIf(node -> node.declared() == null || used.contains(node.name()));
    unused.sort(KnownNode.OLDEST_FIRST);
  }

  /**
   * Returns the name of the replacement of each absent node that has one.
   *
   * @param missed the absent nodes that need one. The others only use up a node of their kind
   */
  Map<String, String> of(List<KnownNode> absent, Set<String> missed) {
    Map<String, String> found = new HashMap<>();
    // Nodes with the same code pair up first, in case the nodes of an application differ.
    for (KnownNode node : absent) {
      if (node.hasLeftUndeclared()) {
        // An older version has kept every name, so there may be hundreds. They use up no new one.
        known.stream()
            .filter(other -> other.declared() != null && cameInTime(other, node))
            .findFirst()
            .ifPresent(other -> found.put(node.name(), other.name()));
        continue;
      }
      pair(
          node,
          missed.contains(node.name())
              ? other -> cameInTime(other, node) && hasCodeOf(other, node)
              : other -> isAround(other, node) && isOfKindOf(other, node),
          found);
    }
    for (KnownNode node : absent) {
      if (missed.contains(node.name()) && !found.containsKey(node.name())) {
        pair(node, other -> cameInTime(other, node) && isSuccessorOf(other, node), found);
      }
    }
    return found;
  }

  private void pair(KnownNode absent, Predicate<KnownNode> fits, Map<String, String> found) {
    for (int i = 0; i < unused.size(); i++) {
      if (fits.test(unused.get(i))) {
        found.put(absent.name(), unused.remove(i).name());
        return;
      }
    }
  }

  /**
   * Returns whether the replacement of a node is needed for a crashed one that stays listed, such
   * as a lost host that is not confirmed dead yet.
   *
   * @param replacements what {@link #of} has returned
   */
  boolean isNeededElsewhere(KnownNode node, Map<String, String> replacements) {
    KnownNode next = replacementOf(node, replacements);
    for (KnownNode lost : known) {
      // Either the node has itself come for the lost one, or its leaving was a scale-down.
      if (!replacements.containsKey(lost.name())
          && ((isUnused(node) && node.cameAfterTheLossOf(lost) && node.isRelatedTo(lost))
              || (next != null
                  && !node.hasCrashed()
                  && next.cameAfterTheLossOf(lost)
                  && hasCodeOf(next, lost)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a node has itself come for one that an administrator's setting keeps listed.
   * Its own replacement then has to stay free for that one.
   */
  boolean cameForAny(KnownNode node, List<KnownNode> held) {
    return isUnused(node)
        && held.stream().anyMatch(one -> node.isRelatedTo(one) && cameInTime(node, one));
  }

  /**
   * Returns whether forgetting this node leaves its code only with nodes that an administrator's
   * setting keeps listed. They will need the same replacement, so it has to stay free.
   */
  boolean leavesCodeToAny(KnownNode node, List<KnownNode> held, Map<String, String> replacements) {
    KnownNode next = replacementOf(node, replacements);
    return next != null
        && !node.hasCrashed()
        && !hasCodeOf(next, node)
        && held.stream().anyMatch(one -> hasCodeOf(one, node));
  }

  private static @Nullable KnownNode replacementOf(
      KnownNode node, Map<String, String> replacements) {
    return KnownNode.of(node.documents(), replacements.getOrDefault(node.name(), ""));
  }

  private boolean isUnused(KnownNode node) {
    return unused.stream().anyMatch(one -> one.name().equals(node.name()));
  }

  /** Returns whether any new name has come in time to replace a node, used or not. */
  boolean cameFor(KnownNode absent) {
    return known.stream().anyMatch(other -> cameInTime(other, absent));
  }

  private boolean cameInTime(KnownNode other, KnownNode absent) {
    // The time of a revocation says little if the store was away, or nobody was there to watch.
    if (other.cameAfterTheLastRenewalOf(absent)
        && (absent.age().compareTo(TOGETHER) >= 0
            || liesBefore(absent.arrival(), TOGETHER, other.arrival()))) {
      return true;
    }
    if (!isAround(other, absent)) {
      return false;
    }
    Duration overlap = overlap(other, absent);
    return overlap == null
        || overlap.isNegative()
        || other.cameAfterTheEndOf(absent)
        // It came first, so there must be a sign that it was not meant to stand by the other.
        || (!absent.hasCrashed() && startedApart(other, absent, other.stored().created()))
        || other.isOfAnotherReleaseThan(absent)
        || hasFoundDead(overlap, absent);
  }

  /** Returns whether two times are known, and the first is at least so long before the second. */
  private static boolean liesBefore(
      @Nullable Instant first, Duration time, @Nullable Instant second) {
    return first != null && second != null && !first.plus(time).isAfter(second);
  }

  /** Before feature set 9, the end of a node that nobody watched is dated by its revocation. */
  private static boolean hasFoundDead(Duration overlap, KnownNode absent) {
    return absent.lease().state() == LeaseDocument.State.REVOKED
        && absent.lease().renewed() == 0
        && overlap.compareTo(absent.lease().length().dividedBy(4)) <= 0
        && absent.age().compareTo(TOGETHER) >= 0;
  }

  /** Returns whether a name is newer, and came after the end of the other or shortly before. */
  private boolean isAround(KnownNode other, KnownNode absent) {
    Duration overlap = overlap(other, absent);
    return other.cameAfterTheEndOf(absent)
        || (other.isYoungerThan(absent) && overlap != null && overlap.compareTo(SURGE) <= 0);
  }

  /** Returns how long before the end of an absent node the other came; null if that is unknown. */
  private @Nullable Duration overlap(KnownNode other, KnownNode absent) {
    Instant arrival = other.arrival();
    return arrival == null ? null : Duration.between(arrival, ends.apply(absent));
  }

  /**
   * Returns whether two nodes came at different times, or a third one has ended in between.
   *
   * @param until the transaction before which the end of a third one counts
   */
  private boolean startedApart(KnownNode other, KnownNode absent, long until) {
    Duration overlap = overlap(other, absent);
    long first = Math.min(other.stored().created(), absent.stored().created());
    return (overlap != null && absent.age().minus(overlap).abs().compareTo(TOGETHER) >= 0)
        || departures.stream().anyMatch(at -> first < at && at < until);
  }

  private static boolean hasCodeOf(KnownNode other, KnownNode absent) {
    return other.isRelatedTo(absent)
        && other.resources().containsAll(absent.resources())
        && other.settings().containsAll(absent.settings());
  }

  private static boolean isOfKindOf(KnownNode other, KnownNode absent) {
    return other.isOfTheApplicationOf(absent) && other.resources().equals(absent.resources());
  }

  /**
   * Returns whether a node with other services belongs to another release. It does not if its kind
   * has stood by the absent node: then it is one more of that kind.
   */
  private boolean isSuccessorOf(KnownNode other, KnownNode absent) {
    if (!other.isRelatedTo(absent) || other.isOfAnotherReleaseThan(absent)) {
      return other.isRelatedTo(absent);
    }
    Set<String> shared = Sets.intersection(other.resources(), absent.resources()).immutableCopy();
    for (KnownNode peer : known) {
      boolean runs = !peer.lease().state().isOver();
      if (!peer.name().equals(other.name())
          && ((runs && isOfKindOf(peer, other) && !metInRollout(peer, absent, other))
              || (hasOutlived(peer, absent, other.arrival())
                  && peer.resources().containsAll(shared)))) {
        return false;
      }
    }
    return shared.size() > shares.getOrDefault(absent.lease().incarnation(), -1);
  }

  /**
   * Returns what the lease of a node has to keep when it is forgotten. Without that, the next name
   * of its kind would look like a new release.
   *
   * @param waiting the absent nodes that stay until they are replaced
   */
  Map<String, Integer> stoodBy(KnownNode former, List<KnownNode> waiting) {
    Map<String, Integer> news = new HashMap<>();
    for (KnownNode absent : waiting) {
      String incarnation = absent.lease().incarnation();
      int share = former.shareOf(absent);
      if (share > shares.getOrDefault(incarnation, -1)
          && hasOutlived(former, absent, ends.apply(former))) {
        shares.put(incarnation, share);
        news.put(incarnation, share);
      }
    }
    return news;
  }

  /**
   * Returns whether a node of another kind has stood by an absent one, and no rollout explains why
   * that one was gone at this time.
   */
  private boolean hasOutlived(KnownNode peer, KnownNode absent, @Nullable Instant at) {
    return peer.isRelatedTo(absent)
        && !hasCodeOf(peer, absent)
        && (!peer.lease().state().isOver() || peer.lastSeen() > absent.lastSeen())
        && !cameWithRollout(peer, absent)
        && (absent.hasCrashed() || liesBefore(ends.apply(absent), SURGE, at));
  }

  private boolean cameWithRollout(KnownNode peer, KnownNode absent) {
    return peer.isYoungerThan(absent)
        && (cameInTime(peer, absent)
            || (isAround(peer, absent) && startedApart(peer, absent, absent.stored().modified())));
  }

  private boolean metInRollout(KnownNode peer, KnownNode absent, KnownNode other) {
    if (peer.isYoungerThan(absent)) {
      return cameWithRollout(peer, absent);
    }
    // A rollout that was abandoned: the absent node came later, and was exchanged at once.
    Duration overlap = overlap(other, absent);
    return startedApart(peer, absent, absent.stored().modified())
        && !absent.hasCrashed()
        && other.shareOf(absent) > 0
        && overlap != null
        && overlap.negated().compareTo(TOGETHER) < 0;
  }
}
