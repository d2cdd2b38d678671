package io.pacekeeper.core.status;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.node.NodeReading;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Creates the status of one node. */
record NodeAssembly(
    DocumentSet documents,
    LeaseAges ages,
    ConfigDocument config,
    EffectiveResources effective,
    @Nullable NodeReading reading,
    Instant now) {

  NodeStatus assemble(NodeState state, @Nullable String standbyBy) {
    String name = state.name();
    MemberDocument waiting = ages.waiting(name);
    MemberDocument member = waiting != null || reading == null ? waiting : reading.facts().member();
    Membership membership =
        waiting != null ? Membership.PENDING : Membership.valueOf(state.membership().name());
    HostDocument host =
        member != null ? null : documents.get(DocumentKey.host(name), HostDocument.class);
    return new NodeStatus(
        name,
        membership,
        state.standby(),
        standbyBy,
        state.maintenance(),
        state.leaving(),
        member != null ? member.host() : host == null ? null : host.host(),
        member != null ? (Long) member.pid() : host == null ? null : (Long) host.pid(),
        member != null ? member.incarnation() : reading == null ? null : reading.incarnation(),
        member != null ? member.version() : host == null ? null : host.version(),
        state.attributes(),
        details(state, membership, member, host));
  }

  private NodeDetails details(
      NodeState state,
      Membership membership,
      @Nullable MemberDocument member,
      @Nullable HostDocument host) {
    String name = state.name();
    PlacementAssembly placement = new PlacementAssembly(effective);
    NodeDocument said = documents.get(DocumentKey.node(name), NodeDocument.class);
    SortedMap<String, Integer> ids = config.nodes();
    DocumentKey trace = member != null ? DocumentKey.member(name) : DocumentKey.host(name);
    String unguarded = member == null ? null : member.unguarded();
    return new NodeDetails(
        ids == null ? null : ids.get(name),
        (member == null && host == null) || !documents.has(trace) ? null : session(trace),
        member != null ? member.joined() : host == null ? null : host.since(),
        unguarded == null ? null : unguarded.isEmpty(),
        unguarded == null || unguarded.isEmpty() ? null : unguarded,
        config.participation(name).enabled(),
        host == null ? null : host.waitsFor(),
        said == null ? List.of() : claims(said.standby(), now),
        said == null ? List.of() : claims(said.maintenance(), now),
        placement.health(state),
        placement.capacity(state),
        member == null || member.peer() == null ? null : witnesses(name),
        membership == Membership.UNCLEAN || membership == Membership.OFFLINE
            ? ages.awaySince(name)
            : null,
        member == null ? null : NodeCoverage.of(name, member, documents));
  }

  private List<String> witnesses(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease == null ? List.of() : List.copyOf(lease.witnesses().listed().keySet());
  }

  private String session(DocumentKey trace) {
    return "0x" + Long.toHexString(documents.owner(trace));
  }

  /** Returns the claims that hold now and have a known owner. */
  static List<ClusterStatus.Claim> claims(Collection<Claim> claims, Instant now) {
    return Claim.holding(claims, now).stream()
        .filter(claim -> !claim.equals(NodeDocument.unnamed()))
        .map(claim ->
            new ClusterStatus.Claim(claim.owner(), claim.reason(), claim.since(), claim.until()))
        .toList();
  }
}
