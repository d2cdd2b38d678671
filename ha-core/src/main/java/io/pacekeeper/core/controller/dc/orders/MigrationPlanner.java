package io.pacekeeper.core.controller.dc.orders;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Handover;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans live migrations, in which a resource takes its state along to another node. When the
 * resource stops, the old node reports the state. This class copies it into the start order for the
 * new node.
 *
 * <p>Only the very next activation may get the state, even if the DC changes. So a reported state
 * is used only while the stop is still in the old node's orders, and the transaction that orders
 * the next start removes that stop.
 *
 * <p>The number of concurrent migrations and the total size of their states are limited, because
 * ZooKeeper limits the size of a write.
 *
 * <p>In Pacemaker, a migrating resource is briefly active on both nodes. A hypervisor can guarantee
 * that only one side works, but a Java service cannot. With a stop and a start, leases, fencing
 * tokens and ordering constraints hold unchanged. In exchange, the service pauses as in any move,
 * and its dependents restart.
 */
final class MigrationPlanner {
  /** How much Base64 all open starts may carry, because one transaction may have to write them. */
  private static final int MAX_CARRIED = 350_000;

  private record Held(String node, OrderedAction stop, String state) {}

  private final int limit;
  private final SortedMap<String, Held> held = new TreeMap<>();
  private final Set<String> stopping = new HashSet<>();
  private final Set<String> forgetting = new HashSet<>();

  /** For each node, the halves of migrations that are ordered and not done. */
  private final Multiset<String> open = HashMultiset.create();

  /** For each node, the states whose starts wait for nothing but a limit. */
  private final Multiset<String> waiting = HashMultiset.create();

  private int carried;

  MigrationPlanner(Transition transition, SortedMap<String, NodeTracker.Entry> nodes, int limit) {
    this.limit = limit == 0 ? Integer.MAX_VALUE : limit;
    nodes.forEach(this::read);
    for (String resource : List.copyOf(held.keySet())) {
      if (!transition.assignment().containsKey(resource)) {
        take(resource);
      }
    }
    for (Transition.Action action : transition.actions()) {
      Held one = action instanceof ResourceAction it ? held.get(it.resource()) : null;
      if (one != null && action.after().isEmpty()) {
        waiting.add(one.node());
      }
    }
  }

  private void read(String node, NodeTracker.Entry entry) {
    OrdersDocument orders = entry.orders();
    ReportDocument report = entry.report();
    if (orders == null || report == null || entry.unknown()) {
      return;
    }
    for (OrderedAction action : orders.actions()) {
      Handover handover = action.migrates() ? report.handovers().get(action.resource()) : null;
      if (handover != null && handover.token() == action.token()) {
        held.put(action.resource(), new Held(node, action, handover.state()));
      } else if ((action.migrates() || action.state() != null)
          && OrderPlanner.isOpen(action, entry)) {
        count(node, action);
      }
    }
  }

  /** Returns whether a new action may be ordered now. */
  boolean allows(ResourceAction action) {
    String node = action.node();
    if (action.operation() != Operation.START) {
      return !action.migrates() || open.count(node) + waiting.count(node) < limit;
    }
    Held one = held.get(action.resource());
    if (one == null) {
      // A start on the same node could follow in the same orders, but would miss the state.
      return action.after().isEmpty() || !stopping.contains(action.resource());
    }
    return open.count(node) < limit
        && (carried == 0 || carried + one.state().length() <= MAX_CARRIED);
  }

  /** Returns the state of a resource, if there is one, and has its node forget it. */
  @Nullable String take(String resource) {
    Held one = held.remove(resource);
    if (one == null) {
      return null;
    }
    forgetting.add(one.node());
    return one.state();
  }

  /** Counts an open action against the limits. */
  void count(String node, OrderedAction action) {
    String state = action.state();
    if (action.migrates()) {
      open.add(node);
      stopping.add(action.resource());
    } else if (state != null) {
      open.add(node);
      carried += state.length();
    }
  }

  /** Returns whether a node needs new orders, because it has to forget a state. */
  boolean changes(String node) {
    return forgetting.contains(node);
  }

  /** Returns the finished stops that new orders of a node repeat, so that it keeps their states. */
  List<OrderedAction> kept(String node) {
    return held.values().stream().filter(one -> one.node().equals(node)).map(Held::stop).toList();
  }
}
