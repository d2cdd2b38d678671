package io.pacekeeper.core.controller.dc;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.fencing.FencingCoordinator;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.dc.orders.OrderPlanner;
import io.pacekeeper.core.controller.roster.PrimaryRecords;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of the DC that lacks its orders, with the cluster as it was when the DC looked.
 * Everything in the transaction comes from here, also the versions that it compares. So it is the
 * same however long the scheduler takes, and the wait is no different from a slow network.
 */
final class Draft {
  final Documents documents;
  final EffectiveResources effective;
  final SortedMap<String, NodeTracker.Entry> nodes;
  final FencingCoordinator.Outcome fenced;

  /** The number that its orders get. */
  final OrderNumber number;

  /** The orders to write, by node; none until the scheduler has answered. */
  final SortedMap<String, OrdersDocument> orders = new TreeMap<>();

  final long beganNanos;
  private SchedulerInput input;
  private @Nullable Cib cib;
  private @Nullable PrimaryRecords primaries;

  /**
   * Records the cluster as it is now.
   *
   * @param fenced what is written whatever the scheduler decides
   */
  Draft(
      ClusterDocuments documents,
      ConfigDocument config,
      SortedMap<String, NodeTracker.Entry> nodes,
      FencingCoordinator.Outcome fenced,
      OrderNumber number,
      Moment now) {
    this.documents = documents.copy();
    this.effective = documents.effective();
    this.nodes = nodes;
    this.fenced = fenced;
    this.number = number;
    this.beganNanos = now.nanos();
    this.input =
        new SchedulerInput(
            config,
            documents.directives(),
            Maps.transformValues(nodes, NodeTracker.Entry::facts),
            now.wall());
  }

  SchedulerInput input() {
    return input;
  }

  Cib cib() {
    if (cib == null) {
      cib = CibAssembly.assemble(effective, input.nodes(), input.now());
    }
    return cib;
  }

  PrimaryRecords primaries() {
    if (primaries == null) {
      primaries =
          new PrimaryRecords(documents, effective, input.nodes(), this::cib, number, input.now());
    }
    return primaries;
  }

  /** Keeps these resources where they are, too. Returns whether that changes the input. */
  boolean keep(Set<String> restless) {
    if (input.restless().containsAll(restless)) {
      return false;
    }
    Set<String> all = Sets.union(input.restless(), restless);
    input = new SchedulerInput(input.config(), input.directives(), input.nodes(), input.now(), all);
    cib = cib().withRestless(input.restless());
    return true;
  }

  /**
   * Adds an empty order for each node whose state is unknown, which it answers with a report, and
   * writes orders again that were deleted or damaged.
   */
  void addSyncs() {
    nodes.forEach((node, entry) -> {
      String incarnation = entry.incarnation();
      Stored stored = documents.get(DocumentKey.orders(node));
      OrdersDocument known = entry.orders();
      boolean member = documents.get(DocumentKey.member(node)) != null;
      if (incarnation == null || orders.containsKey(node) || !member) {
        return;
      }
      boolean asked =
          known != null
              && known.sync()
              && known.number().term() == number.term()
              && stored != null
              && known.equals(stored.document());
      if (entry.unknown() && !asked) {
        orders.put(
            node,
            new OrdersDocument(incarnation, number, List.of(), ImmutableSortedSet.of(), true)
                .withMaxLease(entry.maxLease()));
      } else if (!entry.unknown()
          && known != null
          && (stored == null || stored.problem() != null)) {
        orders.put(node, OrderPlanner.again(entry, incarnation, known, number));
      }
    });
  }

  Transaction.Step write(DocumentKey key, Document document) {
    return Transaction.write(key, documents.get(key), document);
  }

  Map<String, Membership> members() {
    return Map.copyOf(Maps.transformValues(nodes, entry -> entry.facts().membership()));
  }
}
