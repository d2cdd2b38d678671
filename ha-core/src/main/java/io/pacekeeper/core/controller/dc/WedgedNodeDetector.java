package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.fencing.MembershipAnnouncer;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.OrderTime;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds wedged nodes: they renew their lease but do not answer the DC. A node is wedged if it has
 * reported nothing new for longer than its orders can take, plus the cluster's delay.
 */
final class WedgedNodeDetector {
  /**
   * What a node has to answer.
   *
   * @param orders the order that it has not taken in, or has not finished
   * @param report the transaction of its newest report
   */
  private record Debt(String incarnation, String orders, long report) {}

  private record Owed(Debt debt, long sinceNanos, long untilNanos) {}

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final SortedMap<String, Owed> owed = new TreeMap<>();

  WedgedNodeDetector(NodeIdentity self, ClusterDocuments documents) {
    this.self = self;
    this.documents = documents;
  }

  /** Takes in the current state of all nodes. */
  void observe(SortedMap<String, NodeTracker.Entry> nodes, Duration clusterDelay, Moment now) {
    owed.keySet().retainAll(nodes.keySet());
    nodes.forEach((node, entry) -> {
      Debt debt = debt(node, entry);
      Owed known = owed.get(node);
      if (debt == null) {
        owed.remove(node);
      } else {
        // A release can give more time to what is under way.
        long since = known != null && known.debt().equals(debt) ? known.sinceNanos() : now.nanos();
        long until = since + longest(entry).plus(clusterDelay).toNanos();
        if (known == null || !known.debt().equals(debt) || until - known.untilNanos() > 0) {
          owed.put(node, new Owed(debt, since, until));
        }
      }
    });
  }

  /** Gives all nodes their time again, because nobody can answer while the store is away. */
  void forget() {
    owed.clear();
  }

  private @Nullable Debt debt(String node, NodeTracker.Entry entry) {
    Stored lease = documents.get(DocumentKey.lease(node));
    LeaseDocument read = lease == null ? null : lease.as(LeaseDocument.class);
    String incarnation = entry.incarnation();
    OrdersDocument orders = entry.orders();
    if (read == null
        || read.state() != LeaseDocument.State.HELD
        || incarnation == null
        || node.equals(self.node())) {
      return null;
    }
    boolean unanswered = orders != null && !entry.consumed();
    Stored report = documents.get(DocumentKey.report(node));
    // Other operations may be ordered after such a stop. The node itself times out those that run.
    boolean waits =
        report != null
            && report.document() instanceof ReportDocument told
            && told.jobs().prolonged();
    boolean unfinished =
        !waits
            && entry.facts().resources().values().stream()
                .anyMatch(WedgedNodeDetector::isUnfinished);
    if (!unanswered && !unfinished) {
      return null;
    }

    return new Debt(
        incarnation,
        orders == null ? "none" : orders.number().toString(),
        report == null ? -1 : report.modified());
  }

  private static boolean isUnfinished(ResourceState state) {
    Stage stage = state.promotion().stage();
    return state.phase() == Phase.STOPPING
        || stage == Stage.DEMOTING
        || (!state.waitsToBegin() && (state.phase() == Phase.STARTING || stage == Stage.PROMOTING));
  }

  /**
   * Returns how long the slowest of a node's resources may take to stop, start and change its role.
   */
  private Duration longest(NodeTracker.Entry entry) {
    Duration longest = Duration.ZERO;
    SortedMap<String, ResourceDefinition> definitions = documents.effective().definitions();
    for (String resource : entry.facts().resources().keySet()) {
      Duration takes = OrderTime.of(definitions.get(InstanceName.resource(resource)));
      longest = takes.compareTo(longest) > 0 ? takes : longest;
    }
    return longest;
  }

  /**
   * Returns a node that has not answered in time and the order that it has not answered, or null.
   */
  Map.@Nullable Entry<String, String> wedged(Moment now) {
    for (Map.Entry<String, Owed> entry : owed.entrySet()) {
      if (now.nanos() - entry.getValue().untilNanos() >= 0) {
        return Map.entry(entry.getKey(), entry.getValue().debt().orders());
      }
    }
    return null;
  }

  long wakeAtNanos() {
    long wake = Long.MAX_VALUE;
    for (Owed debt : owed.values()) {
      wake = WakeTimes.earlier(wake, debt.untilNanos());
    }
    return wake;
  }

  /**
   * Ends the lease of a node that renews it but does not answer; it is revoked when it has expired.
   * If the node renews the lease at the same time, the next decision tries again.
   */
  void end(String node, String orders, DcWriter writer, MembershipAnnouncer announcer) {
    Stored stored = documents.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      return;
    }
    String why = "it renews its lease, but has not answered order " + orders + " in time";
    writer.commit(
        List.of(
            new Transaction.Set(
                stored.key(), stored.version(), lease.with(LeaseDocument.State.ENDING))),
        () -> announcer.ended(node, why));
  }
}
