package io.pacekeeper.core.controller.dc.nodes;

import com.google.common.collect.Maps;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.node.EarlierReadings;
import io.pacekeeper.core.node.NodeReading;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the DC knows of the nodes: what their documents say, whether their leases move, and what it
 * remembers for the case that a document is deleted or damaged.
 */
public final class NodeTracker {
  /**
   * What the DC knows of a node.
   *
   * @param reading what its documents say
   * @param lapsed whether its lease has not moved for so long that it can be revoked
   * @param report the report of its incarnation, or null
   */
  public record Entry(NodeReading reading, boolean lapsed, @Nullable ReportDocument report) {
    public NodeFacts facts() {
      return reading.facts();
    }

    public @Nullable String incarnation() {
      return reading.incarnation();
    }

    public boolean unknown() {
      return reading.unknown();
    }

    public @Nullable OrdersDocument orders() {
      return reading.orders();
    }

    public boolean consumed() {
      return reading.consumed();
    }

    /** Returns what its next orders say of {@code max-lease}. */
    public Duration maxLease() {
      OrdersDocument last = orders();
      return report != null ? report.maxLease() : last == null ? Duration.ZERO : last.maxLease();
    }

    public Entry unclean() {
      return new Entry(reading.unclean(), lapsed, report);
    }

    /** Returns the entry of the node once its lease is revoked. */
    public Entry revoked(ClusterDocuments documents, String node) {
      return new Entry(reading.revoked(documents, node, documents.config()), false, null);
    }

    /** Returns the entry of the node once its host is switched off. */
    public Entry switchedOff(ClusterDocuments documents, String node) {
      return new Entry(reading.switchedOff(documents, node), false, null);
    }
  }

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final LeaseObservations observations;

  /** The newest orders of each node that were read or written. */
  private final Map<String, OrdersDocument> orders = new HashMap<>();

  /** The last readable settings of each node. */
  private final Map<String, NodeDocument> settings = new HashMap<>();

  /** The last readable member document of each node. */
  private final Map<String, MemberDocument> members = new HashMap<>();

  public NodeTracker(
      NodeIdentity self, ClusterDocuments documents, LeaseObservations observations) {
    this.self = self;
    this.documents = documents;
    this.observations = observations;
  }

  /** These orders have been written. */
  public void wrote(String node, OrdersDocument written) {
    orders.put(node, written);
  }

  /** Orders may have been written unseen, so those that are missing or unreadable are unknown. */
  public void forgetOrders() {
    orders.clear();
  }

  /** Returns every node by name, given the resources that the cluster is to run. */
  public SortedMap<String, Entry> entries(Set<String> resources, Moment now) {
    SortedMap<String, Entry> result = new TreeMap<>();
    for (String node : documents.nodes(documents.config())) {
      result.put(node, entry(node, resources, now));
    }
    orders.keySet().retainAll(result.keySet());
    settings.keySet().retainAll(result.keySet());
    members.keySet().retainAll(result.keySet());
    return result;
  }

  private Entry entry(String node, Set<String> resources, Moment now) {
    remember(node);
    EarlierReadings earlier =
        new EarlierReadings(
            orders.get(node),
            settings.get(node),
            outlivesItsSession(node) ? members.get(node) : null);
    NodeReading reading = NodeReading.of(documents, node, documents.config(), resources, earlier);
    OrdersDocument newest = reading.orders();
    if (newest != null) {
      orders.put(node, newest);
    }
    boolean observed = !reading.ended() && !node.equals(self.node());
    boolean lapsed = observed && observations.observe(node, now).hasLapsed(now.nanos());
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    boolean own = report != null && report.incarnation().equals(reading.incarnation());
    return new Entry(reading, lapsed, own ? report : null);
  }

  /**
   * Sessions expire during an outage. If a node on promises were unclean for that, what depends on
   * it would stop. A witness can wait, because it ends the lease soon after its last promise.
   */
  private boolean outlivesItsSession(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease != null
        && !lease.witnesses().isEmpty()
        && (node.equals(self.node()) || observations.isWitnessOf(node));
  }

  private void remember(String node) {
    MemberDocument member = documents.get(DocumentKey.member(node), MemberDocument.class);
    if (member != null) {
      members.put(node, member);
    }
    NodeDocument read = documents.get(DocumentKey.node(node), NodeDocument.class);
    if (read != null) {
      settings.put(node, read);
    }
  }

  /**
   * Returns the highest order number of this term in any document. This node may have been DC in
   * the same term before, and no number may be used twice.
   */
  public long highestNumber(TermDocument term) {
    long highest = 0;
    for (Stored stored : documents.all(DocumentKey.Kind.ORDERS)) {
      OrdersDocument orders = stored.as(OrdersDocument.class);
      highest = Math.max(highest, orders == null ? 0 : place(orders.number(), term));
    }
    for (Stored stored : documents.all(DocumentKey.Kind.REPORT)) {
      ReportDocument report = stored.as(ReportDocument.class);
      highest = Math.max(highest, report == null ? 0 : place(report.consumed(), term));
    }
    return highest;
  }

  private static long place(OrderNumber order, TermDocument term) {
    return order.term() == term.term() ? order.number() : 0;
  }

  /** Returns the cluster as these entries show it. */
  public static Cib cib(ClusterDocuments documents, SortedMap<String, Entry> nodes) {
    return CibAssembly.assemble(
        documents.effective(), Maps.transformValues(nodes, Entry::facts), documents.wall());
  }

  /** Returns when the next claim of an administrator ends, or null if none does. */
  public static @Nullable Instant nextEnd(
      ClusterDocuments documents, SortedMap<String, Entry> nodes, Instant now) {
    Instant next = documents.effective().nextEnd();
    for (Entry entry : nodes.values()) {
      NodeDocument said = entry.facts().node();
      next = said == null ? next : Claim.earlier(next, said.nextEnd(now));
    }
    return next;
  }
}
