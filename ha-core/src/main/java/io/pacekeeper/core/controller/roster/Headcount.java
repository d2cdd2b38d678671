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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which new node replaces which departed node of the same application. A new node replaces
 * at most one. For example, when a pod returns under a new name, the cluster can forget the old
 * name.
 *
 * <p>Normally a replacement must have first joined after the old node was gone, because a node that
 * joined earlier has only made the cluster larger. But a rollout may start the new node first. So
 * if the old node left cleanly, its replacement may have joined up to five minutes earlier. In a
 * blue-green deployment, recognized by a new node that has some but not all of the old node's
 * services, it may have joined up to a day earlier.
 *
 * <p>Nodes that share a service count as the same application, because the application may have
 * been renamed.
 *
 * <p>A one-off command that joins briefly would be mistaken for a node that was replaced. So such
 * commands must set {@code pacekeeper.enabled=false}.
 *
 * <p>A wrong count never lets anything run twice, but it has these effects:
 *
 * <ul>
 *   <li>A worker's service is dropped if all web nodes of its application are new or have another
 *       version, and one more joins just as the worker leaves, because that looks like a rollout. A
 *       restart of over 30 s counts as one node less, and then one more. Separate application names
 *       avoid this.
 *   <li>It is also dropped if all workers leave within a day after equally many web nodes first
 *       came, and the two share a service, because that looks like a blue-green deployment. For a
 *       single worker, the time is 15 minutes.
 *   <li>Any new name replaces a crashed node whose services other nodes have, even if it was meant
 *       as an addition.
 *   <li>A removed service stays wanted if its last node crashed. Without a new version, it also
 *       stays if the rollout was undone halfway, if it was slow and changed the number of nodes or
 *       all services, or if blue and green overlapped for longer than those times.
 *   <li>A lost host stays listed if another node leaves between the arrival of its replacement and
 *       the confirmation of its loss.
 * </ul>
 *
 * <p>See {@code docs/design/deployments.md#forgetting-nodes}.
 */
final class Headcount {
  /** How far apart a rollout may end a node and start the next one. */
  private static final Duration STEP = Duration.ofMinutes(5);

  /** Nodes that have run side by side for longer than this may be of different kinds. */
  private static final Duration ROLLOUT = Duration.ofMinutes(15);

  /** How long blue and green may run side by side. */
  private static final Duration BLUE_GREEN = Duration.ofDays(1);

  /** Nodes that arrive within this time were started together. */
  private static final Duration TOGETHER = Duration.ofMinutes(1);

  private final List<KnownNode> known;
  private final Function<KnownNode, Instant> ends;

  /** The transactions that ended leases. */
  private final List<Long> departures = new ArrayList<>();

  /** The names that are counted for a node, forgotten or listed, with the hash of its resources. */
  private final Map<String, Long> counted = new HashMap<>();

  private final Map<String, KnownNode> replacements = new HashMap<>();

  /**
   * Counts the nodes of a cluster.
   *
   * @param known the nodes that it lists
   * @param last those that are the {@linkplain LastNodes last} with something
   * @param ends returns from when on a node was certainly gone
   */
  Headcount(
      Documents documents,
      List<KnownNode> known,
      Set<String> last,
      Function<KnownNode, Instant> ends) {
    this.known = known.stream().sorted(KnownNode.OLDEST_FIRST).toList();
    this.ends = ends;
    for (Stored stored : documents.all(Kind.LEASE)) {
      if (stored.document() instanceof LeaseDocument lease && lease.state().isOver()) {
        departures.add(stored.modified());
        if (lease.replacedBy() != null) {
          counted.put(lease.replacedBy(), lease.declared());
        }
      }
    }
    // If names are short, the node that stays is one whose loss matters: the last with a service,
    // or the one that was missing before the others were restarted.
    known.stream()
        .sorted(
            Comparator.comparing(KnownNode::runs)
                .thenComparing(node -> last.contains(node.name()))
                .thenComparing(KnownNode::lastSeen, Comparator.reverseOrder()))
        .forEach(this::count);
  }

  private void count(KnownNode node) {
    // An older version has kept every name that left, so there may be hundreds. One does for all.
    boolean exclusive = !node.hasLeftUndeclared();
    for (KnownNode other : known) {
      if (!(exclusive && counted.containsKey(other.name()))
          && isNewFor(other, node)
          && other.isOfTheApplicationOf(node)) {
        replacements.put(node.name(), other);
        if (exclusive && !node.runs()) {
          counted.put(other.name(), node.resourcesHash());
        }
        return;
      }
    }
  }

  /** Returns the new name that makes up for a node, or null if its application is one short. */
  @Nullable String replacementOf(KnownNode node) {
    KnownNode replacement = replacements.get(node.name());
    return replacement == null ? null : replacement.name();
  }

  /** Returns whether a node makes up for one that stays listed when these are forgotten. */
  boolean isOwed(KnownNode node, Set<String> forgotten) {
    return replacements.entrySet().stream()
        .anyMatch(
            it -> it.getValue().name().equals(node.name()) && !forgotten.contains(it.getKey()));
  }

  private boolean isNewFor(KnownNode other, KnownNode node) {
    if (node.runs()) {
      // A lost host seems to run until its lease is revoked. Meanwhile its replacement renews.
      return other.cameAfterTheLastWriteOf(node) && other.stored().version() >= 2;
    }
    if (!other.isYoungerThan(node)) {
      return false;
    }
    // A node that came before a crash has made the application larger. Only a rollout sends the
    // replacement ahead, and it ends nodes in order.
    // The exact time of a crash is unknown, so the last renewal of the lease is used instead. If
    // the two nodes were started together (see startedApart), "other" counts only if it joined
    // when "node" was certainly gone.
    return other.cameAfterTheLastWriteOf(node)
        || cameAfter(other, ends.apply(node))
        || (startedApart(other, node)
            && (node.hasCrashed()
                ? other.cameAfterTheLastRenewalOf(node)
                : cameAfter(
                    other, ends.apply(node).minus(other.hasPartOf(node) ? BLUE_GREEN : STEP))));
  }

  /**
   * Returns whether a departed node was replaced in a rollout of another release. Only then may the
   * cluster drop the services that no other node declares.
   *
   * <p>The departed node must have left cleanly, its replacement must have joined at most five
   * minutes later, and the application's running nodes must show one of the three signs of a
   * rollout that are marked below. A canary, which is an additional node with a different version,
   * needs no replacement.
   */
  boolean isRolledOver(KnownNode node) {
    KnownNode replacement = replacements.get(node.name());
    if (node.hasLeftUndeclared()) {
      return replacement != null;
    }
    List<KnownNode> running =
        known.stream().filter(other -> other.runs() && other.isOfTheApplicationOf(node)).toList();
    if (node.hasCrashed() || running.isEmpty()) {
      return false;
    }
    Instant end = ends.apply(node);
    boolean whole = replacement != null && !cameAfter(replacement, end.plus(STEP));
    // Sign 1: the new release has split the departed node's services among several kinds of node.
    // Each running node is then newer than the departed node, declares only some of those services,
    // and has replaced a node that declared all of them. If only one node is running, it may
    // instead be another kind of node of the same release. So that node must also have joined in
    // the 15 minutes before the departure, or later.
    if (whole
        && running.stream().allMatch(other -> hasTakenAPlace(other, node))
        && (running.size() > 1 || cameWithRollout(running.get(0), node))) {
      return true;
    }
    // For the other two signs, the replacement must have joined no earlier than five minutes before
    // the departure.
    Instant arrival = replacement == null ? null : replacement.arrival();
    whole &= arrival == null || arrival.isAfter(end.minus(STEP));
    // Sign 2: each running node has a different application version than the departed node.
    if (running.stream().allMatch(node::hasAnotherVersionThan)) {
      // A canary was added to the others, so they are as many as before.
      return whole || (!counted.containsKey(node.name()) && node.hasOnlyBeenAddedTo(running));
    }
    // Sign 3: each running node is newer than the departed node, and joined no earlier than 15
    // minutes before the departure.
    return whole && running.stream().allMatch(other -> cameWithRollout(other, node));
  }

  /** Returns whether another node has replaced one with the same services as this one. */
  private boolean hasTakenAPlace(KnownNode other, KnownNode node) {
    return other.isYoungerThan(node)
        && Objects.equals(counted.get(other.name()), node.resourcesHash())
        && other.hasPartOf(node);
  }

  private boolean cameWithRollout(KnownNode other, KnownNode node) {
    return other.isYoungerThan(node)
        && cameAfter(other, ends.apply(node).minus(ROLLOUT))
        && (counted.containsKey(other.name()) || startedApart(other, node));
  }

  /** Returns whether a younger node came a while after another, or a third has ended in between. */
  private boolean startedApart(KnownNode younger, KnownNode node) {
    Instant arrival = node.arrival();
    return cameAfter(
            younger,
            (arrival != null ? arrival : ends.apply(node).minus(node.age())).plus(TOGETHER))
        || departures.stream()
            .anyMatch(at -> node.stored().created() < at && at < younger.stored().created());
  }

  private static boolean cameAfter(KnownNode node, Instant time) {
    Instant arrival = node.arrival();
    return arrival != null && arrival.isAfter(time);
  }
}
