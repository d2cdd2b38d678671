package io.pacekeeper.core.controller.roster;

import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the nodes with new names that have taken the place of absent ones. Each name replaces at
 * most one node. The reasons for the rules are in {@code docs/decisions/0030-forgetting-nodes.md}.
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
        used.add(Objects.requireNonNullElse(lease.replacedBy(), ""));
      }
    }
    unused = new ArrayList<>(known);
    unused.removeIf(node -> node.declared() == null || used.contains(node.name()));
    unused.sort(Comparator.comparingLong(node -> node.stored().created()));
  }

  /** Returns the name of the replacement of each of these nodes that has one. */
  Map<String, String> of(List<KnownNode> absent) {
    Map<String, String> found = new HashMap<>();
    // Nodes with the same code pair up first, in case the nodes of an application differ.
    for (boolean withItsCode : List.of(true, false)) {
      for (KnownNode node : absent) {
        if (!found.containsKey(node.name())) {
          unused.stream()
              .filter(other -> cameInTime(other, node))
              .filter(other -> withItsCode ? hasCodeOf(other, node) : isInRoleOf(other, node))
              .findFirst()
              .ifPresent(
                  other -> {
                    found.put(node.name(), other.name());
                    unused.removeIf(one -> one.name().equals(other.name()));
                  });
        }
      }
    }
    return found;
  }

  /** Returns whether any new name has come in time to replace a node, used or not. */
  boolean cameFor(KnownNode absent) {
    return known.stream().anyMatch(other -> cameInTime(other, absent));
  }

  private boolean cameInTime(KnownNode other, KnownNode absent) {
    if (other.cameAfterTheEndOf(absent)) {
      return true;
    }
    Instant arrival = other.arrival();
    if (arrival == null || !other.isYoungerThan(absent)) {
      return false;
    }
    Duration overlap = Duration.between(arrival, ends.apply(absent));
    return overlap.isNegative()
        || (overlap.compareTo(SURGE) <= 0 && isRollout(other, absent, overlap));
  }

  /** Returns whether a node that came first was meant to replace the other, not to stand by it. */
  private boolean isRollout(KnownNode other, KnownNode absent, Duration overlap) {
    if (other.isOfAnotherReleaseThan(absent)) {
      return true;
    }
    return !absent.hasCrashed()
        && (absent.age().minus(overlap).compareTo(TOGETHER) >= 0
            || departures.stream()
                .anyMatch(at -> absent.stored().created() < at && at < other.stored().created()));
  }

  private static boolean hasCodeOf(KnownNode other, KnownNode absent) {
    return other.isRelatedTo(absent) && other.resources().containsAll(absent.resources());
  }

  /** One more node of a kind that was there before the absent one does not replace that. */
  private boolean isInRoleOf(KnownNode other, KnownNode absent) {
    return other.isRelatedTo(absent)
        && known.stream()
            .filter(older -> absent.isYoungerThan(older) && !older.lease().state().isOver())
            .noneMatch(older -> older.resources().equals(other.resources()));
  }
}
