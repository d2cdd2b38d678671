package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A resource does not start while the store leaves open whether it is active elsewhere: another
 * incarnation was ordered to start it, has not reported it as inactive since, and its lease is
 * neither released nor revoked nor confirmed dead. The same holds for promotions.
 *
 * <p>This is stricter than {@link AtMostOneActive}: it does not matter whether the other
 * incarnation really runs the resource.
 */
public final class NothingStartsWhileUnclean implements Invariant {
  /** What may be had only once: a resource's being active, or promoted. */
  private record ExclusiveRole(Operation operation, String resource)
      implements Comparable<ExclusiveRole> {
    @Override
    public int compareTo(ExclusiveRole other) {
      int byResource = resource.compareTo(other.resource);
      return byResource != 0 ? byResource : operation.compareTo(other.operation);
    }
  }

  /** The newest order to start or promote a resource that an incarnation has not accounted for. */
  private final Map<String, Map<ExclusiveRole, OrderNumber>> open = new TreeMap<>();

  /** The newest such order that an incarnation has accounted for. */
  private final Map<String, Map<ExclusiveRole, OrderNumber>> accounted = new TreeMap<>();

  /** What the DC knew when it gave each order. */
  private final Map<String, SchedulerInput> inputs = new HashMap<>();

  private final Map<String, String> holders = new HashMap<>();
  private final Set<String> over = new HashSet<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        if (written.process() != null || isConfirmation(change.after())) {
          learn(change.key().kind(), change.key().node(), change.after());
        }
      }
    } else if (happening instanceof Happening.Scheduled scheduled) {
      String order = scheduled.decision().order();
      if (order != null) {
        inputs.put(order, scheduled.decision().input());
      }
    } else if (happening instanceof Happening.OperationBegan began && began.grantsExclusively()) {
      requireClean(began, world);
    }
  }

  /** Of what administrators write, only this counts: that they have switched a host off. */
  private static boolean isConfirmation(@Nullable Stored after) {
    LeaseDocument lease = after == null ? null : after.as(LeaseDocument.class);
    return lease != null && lease.host() == LeaseDocument.Host.OFF;
  }

  private void learn(Kind kind, String node, @Nullable Stored after) {
    if (after == null) {
      return;
    }
    OrdersDocument orders = after.as(OrdersDocument.class);
    ReportDocument report = after.as(ReportDocument.class);
    LeaseDocument lease = after.as(LeaseDocument.class);
    if (kind == Kind.ORDERS && orders != null) {
      for (OrderedAction action : orders.actions()) {
        if (action.operation() == Operation.START || action.operation() == Operation.PROMOTE) {
          order(orders.incarnation(), action);
        }
      }
    } else if (kind == Kind.REPORT && report != null) {
      report(report);
    } else if (kind == Kind.LEASE && lease != null) {
      learn(node, lease);
    }
  }

  /** A start that was accounted for is not open again when it is named again: it runs once. */
  private void order(String incarnation, OrderedAction action) {
    OrderNumber number = OrderNumber.ofToken(action.token());
    ExclusiveRole role = new ExclusiveRole(action.operation(), action.resource());
    OrderNumber closed = of(accounted, incarnation).getOrDefault(role, OrderNumber.NONE);
    if (number.compareTo(closed) > 0) {
      of(open, incarnation).put(role, number);
    }
  }

  private void report(ReportDocument report) {
    Map<ExclusiveRole, OrderNumber> ordered = of(open, report.incarnation());
    for (Map.Entry<ExclusiveRole, OrderNumber> entry : new TreeMap<>(ordered).entrySet()) {
      ResourceState state =
          report.resources().getOrDefault(entry.getKey().resource(), ResourceState.STOPPED);
      boolean over =
          entry.getKey().operation() == Operation.START
              ? !state.phase().isPossiblyActive()
              : !state.isPossiblyPromoted();
      if (entry.getValue().compareTo(report.consumed()) <= 0 && over) {
        close(report.incarnation(), entry.getKey());
      }
    }
    // A node drops the promotion of what is stopped and not to be started, whenever it reads it.
    for (ExclusiveRole role : List.copyOf(ordered.keySet())) {
      ResourceState state = report.resources().getOrDefault(role.resource(), ResourceState.STOPPED);
      if (!state.phase().isPossiblyActive()
          && !ordered.containsKey(new ExclusiveRole(Operation.START, role.resource()))) {
        close(report.incarnation(), role);
      }
    }
  }

  private void close(String incarnation, ExclusiveRole role) {
    OrderNumber number = of(open, incarnation).remove(role);
    if (number != null) {
      of(accounted, incarnation).put(role, number);
    }
  }

  private void learn(String node, LeaseDocument lease) {
    String former = holders.put(node, lease.incarnation());
    if (former != null && !former.equals(lease.incarnation())) {
      over.add(former);
    }
    if (lease.state().isOver()) {
      over.add(lease.incarnation());
      if (former != null) {
        over.add(former);
      }
    }
  }

  private void requireClean(Happening.OperationBegan began, World world) {
    ExclusiveRole role = new ExclusiveRole(began.operation(), began.resource());
    for (Map.Entry<String, Map<ExclusiveRole, OrderNumber>> entry : open.entrySet()) {
      String incarnation = entry.getKey();
      OrderNumber ordered = entry.getValue().get(role);
      if (ordered != null
          && ordered.token() != began.token()
          && !over.contains(incarnation)
          && !world.processOf(incarnation).equals(began.process())
          && !wasOrderedAsAClone(began)) {
        throw new InvariantViolation(
            NothingStartsWhileUnclean.class,
            began.process()
                + (began.operation() == Operation.START ? " starts " : " promotes ")
                + began.resource()
                + " while "
                + incarnation
                + " was ordered to with "
                + ordered
                + ", has not said that it is inactive, and is not confirmed dead");
      }
    }
  }

  /**
   * A deployment can end the cloning of a resource while the start of an instance is on its way.
   */
  private boolean wasOrderedAsAClone(Happening.OperationBegan began) {
    SchedulerInput input = inputs.get(OrderNumber.ofToken(began.token()).toString());
    ResourceDefinition then = input == null ? null : input.cib().resources().get(began.resource());
    return began.operation() == Operation.START && then != null && then.isAnonymousClone();
  }

  private static Map<ExclusiveRole, OrderNumber> of(
      Map<String, Map<ExclusiveRole, OrderNumber>> orders, String incarnation) {
    return orders.computeIfAbsent(incarnation, id -> new TreeMap<>());
  }
}
