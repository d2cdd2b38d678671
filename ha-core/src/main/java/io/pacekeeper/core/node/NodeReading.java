package io.pacekeeper.core.node;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node, as derived from its documents in the store. Only the documents of the
 * incarnation that the lease names are used.
 *
 * <p>A resource counts as possibly active on the node as soon as the DC has ordered its start. It
 * counts as inactive again when the lease is over, or when the node has read the newest orders and
 * reports the resource as inactive. If a document is missing or unreadable, any resource could be
 * active on the node.
 *
 * <p>See {@code docs/design/core.md#unknown-is-not-no}.
 *
 * @param facts the scheduler's input about the node
 * @param incarnation the incarnation that the lease names, or null if it cannot be known
 * @param unknown whether the documents do not tell which resources are active on the node
 * @param orders the newest orders for this incarnation, or null
 * @param consumed whether the node has reported that it has read those orders
 * @param ended whether the lease is over. Even then, the node is unclean if it may have left
 *     resources running
 */
public record NodeReading(
    NodeFacts facts,
    @Nullable String incarnation,
    boolean unknown,
    @Nullable OrdersDocument orders,
    boolean consumed,
    boolean ended) {

  /**
   * Reads a node.
   *
   * @param config the cluster's configuration, or null if it cannot be known
   * @param resources the resources that the cluster is to run
   * @param earlier what the reader remembers of the node
   */
  public static NodeReading of(
      Documents documents,
      String node,
      @Nullable ConfigDocument config,
      Set<String> resources,
      EarlierReadings earlier) {
    return new Reader(documents, node, config, resources, earlier).read();
  }

  /**
   * Returns the same node after its lease has been revoked: only what outlives a JVM can be active.
   */
  public NodeReading revoked(Documents documents, String node, @Nullable ConfigDocument config) {
    return switchedOff(documents, node)
        .withLeftovers(ExternalStates.leftovers(documents, node, config, facts::resources));
  }

  /** Returns the same node after its host has been switched off: nothing is active there. */
  public NodeReading switchedOff(Documents documents, String node) {
    return offline(documents, node, facts.node(), incarnation);
  }

  private NodeReading withLeftovers(SortedMap<String, ResourceState> left) {
    return left.isEmpty()
        ? this
        : new NodeReading(
            new NodeFacts(Membership.UNCLEAN, facts.node(), null, false, left),
            incarnation,
            false,
            null,
            true,
            true);
  }

  /** Returns the resources that may still be active on the host although the lease is over. */
  public SortedSet<String> leftovers() {
    SortedSet<String> ids = new TreeSet<>();
    if (ended && facts.membership() == Membership.UNCLEAN) {
      facts.resources().keySet().forEach(name -> ids.add(InstanceName.resource(name)));
    }
    return ids;
  }

  /** Returns the same node as one that does not take part and is not confirmed dead yet. */
  public NodeReading unclean() {
    // Nothing is placed on an unclean node, so what it has given up does not matter.
    NodeFacts all =
        new NodeFacts(
            Membership.UNCLEAN,
            facts.node(),
            facts.member(),
            facts.leaving(),
            facts.resources(),
            /* released= */ ImmutableSortedMap.of(),
            /* restarting= */ Set.of());
    return new NodeReading(all, incarnation, unknown, orders, consumed, ended);
  }

  /** Returns the resources whose start has been ordered and not reported yet. */
  public Set<String> unreportedStarts() {
    Set<String> starts = new TreeSet<>();
    if (orders != null && !consumed && !unknown) {
      for (OrderedAction action : orders.actions()) {
        ResourceState state =
            facts.resources().getOrDefault(action.resource(), ResourceState.STOPPED);
        if (action.operation() == Operation.START
            && state.phase() == Phase.UNKNOWN
            && state.token() == action.token()) {
          starts.add(action.resource());
        }
      }
    }
    return starts;
  }

  private static NodeReading offline(
      Documents documents,
      String node,
      @Nullable NodeDocument settings,
      @Nullable String incarnation) {
    SortedMap<String, ResourceState> locked =
        ReportDocument.locked(
            documents.get(DocumentKey.lease(node), LeaseDocument.class),
            documents.get(DocumentKey.report(node), ReportDocument.class));
    NodeFacts facts = new NodeFacts(Membership.OFFLINE, settings, null, false, locked);
    return new NodeReading(facts, incarnation, false, null, true, true);
  }

  /** Reads one node once. */
  private record Reader(
      Documents documents,
      String node,
      @Nullable ConfigDocument config,
      Set<String> resources,
      EarlierReadings earlier) {

    NodeReading read() {
      LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
      if (lease != null && lease.state().isOver()) {
        return offline(documents, node, settings(), lease.incarnation())
            .withLeftovers(
                ExternalStates.leftovers(
                    documents,
                    node,
                    config,
                    () -> held(lease, lease.incarnation()).facts().resources()));
      }
      if (lease == null && !hasTrace()) {
        return offline(documents, node, settings(), null);
      }
      if (lease == null || lease.isOfNobody()) {
        MemberDocument member = documents.get(DocumentKey.member(node), MemberDocument.class);
        return unknown(Membership.UNCLEAN, member, null, null);
      }
      return held(lease, lease.incarnation());
    }

    private boolean hasTrace() {
      return documents.has(DocumentKey.lease(node))
          || documents.has(DocumentKey.orders(node))
          || documents.has(DocumentKey.report(node))
          || documents.has(DocumentKey.member(node));
    }

    private NodeReading held(LeaseDocument lease, String incarnation) {
      DocumentKey key = DocumentKey.member(node);
      MemberDocument member =
          documents.has(key) ? documents.get(key, MemberDocument.class) : earlier.member();
      if (member != null && !member.incarnation().equals(incarnation)) {
        member = null;
      }
      Membership membership = membership(lease, member);
      OrdersDocument stored = documents.get(DocumentKey.orders(node), OrdersDocument.class);
      OrdersDocument orders =
          newer(ofIncarnation(earlier.orders(), incarnation), ofIncarnation(stored, incarnation));
      ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
      if (report != null && !report.incarnation().equals(incarnation)) {
        report = null;
      }
      boolean consumed =
          report != null && orders != null && report.consumed().compareTo(orders.number()) >= 0;
      // Stored orders for another incarnation show that this one never had any.
      boolean ordersUnknown = stored == null && orders == null;
      if (report == null || ordersUnknown || (orders != null && orders.sync() && !consumed)) {
        return unknown(
            membership == Membership.ONLINE ? Membership.PENDING : membership,
            member,
            incarnation,
            orders);
      }
      SortedMap<String, ResourceState> states =
          orders == null || consumed ? report.resources() : orders.unreported(report.resources());
      // A node that the cluster does not want any more leaves, even if it has not read that yet.
      boolean unwanted = member != null && config != null && !config.wants(node, member);
      NodeFacts facts =
          new NodeFacts(
              membership,
              settings(),
              member,
              report.leaving() || unwanted,
              states,
              report.released(),
              orders == null ? Set.of() : orders.restarting());
      return new NodeReading(
          ExternalStates.withProbes(facts, report.probes(), config),
          incarnation,
          false,
          orders,
          consumed,
          false);
    }

    private Membership membership(LeaseDocument lease, @Nullable MemberDocument member) {
      if (lease.state() == LeaseDocument.State.ENDING
          || (member == null && !documents.has(DocumentKey.member(node)))) {
        return Membership.UNCLEAN;
      }
      return member != null ? Membership.ONLINE : Membership.PENDING;
    }

    private static @Nullable OrdersDocument ofIncarnation(
        @Nullable OrdersDocument orders, String incarnation) {
      return orders != null && orders.incarnation().equals(incarnation) ? orders : null;
    }

    private static @Nullable OrdersDocument newer(
        @Nullable OrdersDocument remembered, @Nullable OrdersDocument stored) {
      boolean outdated =
          stored == null
              || (remembered != null && remembered.number().compareTo(stored.number()) > 0);
      return outdated ? remembered : stored;
    }

    private NodeReading unknown(
        Membership membership,
        @Nullable MemberDocument member,
        @Nullable String incarnation,
        @Nullable OrdersDocument orders) {
      ResourceState unknown = ResourceState.STOPPED.with(Phase.UNKNOWN);
      SortedMap<String, ResourceState> states =
          Maps.asMap(ImmutableSortedSet.copyOf(resources), id -> unknown);
      NodeFacts facts = new NodeFacts(membership, settings(), member, false, states);
      return new NodeReading(facts, incarnation, true, orders, false, false);
    }

    /**
     * Returns what administrators have set for the node. If it is unreadable, what was read before
     * holds; if nothing was, the node is in maintenance, so that nothing changes there.
     */
    private @Nullable NodeDocument settings() {
      Stored stored = documents.get(DocumentKey.node(node));
      if (stored == null) {
        return null;
      }
      NodeDocument read = stored.as(NodeDocument.class);
      if (read != null) {
        return read;
      }
      NodeDocument last = earlier.settings();
      return last != null ? last : new NodeDocument(false, true, ImmutableSortedMap.of(), null);
    }
  }
}
