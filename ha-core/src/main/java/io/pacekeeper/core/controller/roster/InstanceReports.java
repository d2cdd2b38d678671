package io.pacekeeper.core.controller.roster;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes have reported of the instances of one promotable service or group.
 *
 * @param members the service, or the members of its group
 */
record InstanceReports(
    List<String> members, Documents documents, Map<String, NodeFacts> nodes, Instant now) {

  String id() {
    return members.getFirst();
  }

  /** Returns the nodes that take part. After a power cut, that includes dead ones for a while. */
  Stream<String> online() {
    return nodes.keySet().stream().filter(node -> membership(node) == Membership.ONLINE);
  }

  Membership membership(String node) {
    NodeFacts facts = nodes.get(node);
    return facts == null ? Membership.OFFLINE : facts.membership();
  }

  /** Returns whether a node may keep its instance. */
  boolean isUsable(String node) {
    NodeFacts facts = nodes.get(node);
    return facts != null
        && facts.membership() == Membership.ONLINE
        && !facts.leaving()
        && (facts.node() == null || !facts.node().isStandby(now));
  }

  boolean runs(String node) {
    return isUsable(node)
        && states(node).allMatch(state -> state.phase() == ResourceState.Phase.STARTED);
  }

  boolean runsAsPrimary(String node) {
    return runs(node) && role(node).stage() == PromotionState.Stage.PROMOTED;
  }

  /** Returns the token since which the instance, or the first of its group, is up; or 0. */
  long upSince(String node) {
    return state(id(), node).upSince();
  }

  /** Returns the same, or the token of the start that is under way. */
  long activeSince(String node) {
    ResourceState state = state(id(), node);
    return state.upSince() == 0 && state.phase() == ResourceState.Phase.STARTING
        ? state.token()
        : state.upSince();
  }

  /** Returns false if the node was deleted, or replaced by one that has the service. */
  boolean mayComeBack(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (nodes.containsKey(node) || lease == null) {
      return nodes.containsKey(node);
    }
    String replacedBy = lease.replacedBy();
    if (replacedBy == null) {
      return lease.isForgottenAfterLeaving();
    }
    KnownNode replacement = KnownNode.of(documents, replacedBy);
    return nodes.containsKey(replacedBy)
        && replacement != null
        && !replacement.resources().contains(id());
  }

  PromotionState role(String node) {
    return state(id(), node).promotion();
  }

  boolean hasScore(String node) {
    return states(node)
        .map(ResourceState::promotion)
        .anyMatch(role -> role.score() != null || role.replicaScore() != null);
  }

  /** Returns the last score that an instance has set as a replica, or null if it has set none. */
  @Nullable Long replicaScore(String node) {
    List<PromotionState> roles = states(node).map(ResourceState::promotion).toList();
    return roles.stream().allMatch(role -> role.lastReplicaScore() == null)
        ? null
        : roles.stream()
            .mapToLong(role ->
                Objects.requireNonNullElse(role.lastReplicaScore(), PromotionState.DEFAULT_SCORE))
            .sum();
  }

  /**
   * Returns whether a primary has shown that it was alive after the instance on {@code node} began.
   * Its report alone proves nothing, because that stays in the store when its host loses power.
   *
   * @param justEnded whether the primary, if it has ended, has done so since the DC last looked
   */
  boolean outlastedTheStart(LastPrimary primary, String node, boolean justEnded) {
    KnownNode home = KnownNode.of(documents, primary.node());
    Stored stored = documents.get(DocumentKey.report(primary.node()));
    Stored orders = documents.get(DocumentKey.orders(node));
    if (home == null
        || orders == null
        || stored == null
        || !(stored.document() instanceof ReportDocument report)
        || !report.incarnation().equals(home.lease().incarnation())
        || role(primary.node()).token() != primary.token()) {
      return false;
    }
    boolean promoted = role(primary.node()).stage().isPossiblyPromoted();
    boolean wrote = Math.max(stored.modified(), lastSign(home)) > orders.modified();
    return switch (home.lease().state()) {
      case RELEASED -> justEnded && wrote;
      case DEAD -> promoted && diedAfter(home, state(id(), node).since());
      default -> promoted ? wrote : wasDemotedAfter(primary.node(), report, activeSince(node));
    };
  }

  /**
   * Returns the last transaction in which a node itself has written its lease, if that is known.
   */
  private static long lastSign(KnownNode node) {
    return switch (node.lease().state()) {
      case HELD, RELEASED -> node.stored().modified();
      default -> node.lease().renewed();
    };
  }

  /** Returns whether a node is gone, and has shown no sign of life since another got its orders. */
  boolean wasLostBeforeTheStart(String lost, String node) {
    KnownNode home = KnownNode.of(documents, lost);
    Stored orders = documents.get(DocumentKey.orders(node));
    return membership(lost) != Membership.ONLINE
        && home != null
        && orders != null
        && lastSign(home) < orders.modified();
  }

  /** Only a companion knows when a JVM has died. */
  private boolean diedAfter(KnownNode node, @Nullable Instant start) {
    var fencing = documents.get(DocumentKey.fencing(node.name()), FencingDocument.class);
    FencingDocument.Confirmation death =
        fencing == null
            ? null
            : fencing.confirmation(node.lease().incarnation(), FencingDocument.Scope.PROCESS);
    return start != null
        && death != null
        && death.means() == FencingDocument.Means.COMPANION
        && !death.isBySuccessor()
        && !death.at().isBefore(start);
  }

  private boolean wasDemotedAfter(String node, ReportDocument report, long start) {
    OrdersDocument orders = documents.get(DocumentKey.orders(node), OrdersDocument.class);
    return orders != null
        && report.consumed().compareTo(orders.number()) >= 0
        && orders.actions().stream()
            .filter(action -> action.operation() == Operation.DEMOTE)
            .anyMatch(action -> members.contains(action.resource()) && action.token() > start);
  }

  private Stream<ResourceState> states(String node) {
    return members.stream().map(member -> state(member, node));
  }

  /** Of a node that is gone, only its last report still has the scores. */
  private ResourceState state(String member, String node) {
    NodeFacts facts = nodes.get(node);
    if (facts != null && facts.membership() == Membership.ONLINE) {
      return facts.resources().getOrDefault(member, ResourceState.STOPPED);
    }
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    return report == null
        ? ResourceState.STOPPED
        : report.resources().getOrDefault(member, ResourceState.STOPPED);
  }
}
