package io.pacekeeper.core.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.constraint.ExtendedConstraints;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stops and demotions that somebody asked for, and what may depend on them. This follows from
 * the constraints alone, so it also holds if the stopped resource could not run anyway.
 */
final class RequestedStops {
  /** How somebody asked for a stop. */
  enum Cause {
    TARGET_ROLE,
    TICKET,
    DATE
  }

  private record InRole(String resource, boolean promoted) {
    static InRole after(Operation action, String resource) {
      return new InRole(resource, action == Operation.PROMOTE);
    }
  }

  private final Cib cib;
  private final ListMultimap<String, ResourceDefinition> groups = ArrayListMultimap.create();
  private final ListMultimap<InRole, InRole> dependents = ArrayListMultimap.create();
  private final Map<InRole, Cause> causes = new HashMap<>();

  RequestedStops(Cib cib) {
    this.cib = cib;
    List<InRole> disabled = new ArrayList<>();
    List<InRole> withoutTicket = new ArrayList<>();
    List<InRole> paused = new ArrayList<>();
    for (ResourceDefinition one : cib.resources().values()) {
      if (one.targetRole() == TargetRole.STOPPED || one.targetRole() == TargetRole.UNPROMOTED) {
        disabled.add(new InRole(one.id(), one.targetRole() == TargetRole.UNPROMOTED));
      }
      if (cib.extended().pauses(one.id(), true)) {
        paused.add(new InRole(one.id(), !cib.extended().pauses(one.id(), false)));
      }
      GroupMembership group = one.group();
      if (group != null) {
        groups.put(group.name(), one);
      }
    }
    for (ResourceDefinition one : cib.resources().values()) {
      for (TicketConstraint needed : one.constraints().tickets()) {
        if (cib.tickets().get(needed.ticket()) != TicketStatus.GRANTED) {
          boolean mayStart = Tickets.missing(one, cib.tickets()) == null;
          named(one.id()).forEach(each -> withoutTicket.add(new InRole(each.id(), mayStart)));
        }
      }
    }
    if (!disabled.isEmpty() || !withoutTicket.isEmpty() || !paused.isEmpty()) {
      cib.resources().values().forEach(this::addNeeds);
      spread(disabled, Cause.TARGET_ROLE);
      spread(withoutTicket, Cause.TICKET);
      spread(paused, Cause.DATE);
    }
  }

  /** Returns what may keep a resource from being started or promoted; null if no request does. */
  @Nullable Cause of(String resource, boolean promoted) {
    return causes.get(new InRole(resource, promoted));
  }

  private void addNeeds(ResourceDefinition one) {
    InRole started = new InRole(one.id(), false);
    InRole promoted = new InRole(one.id(), true);
    dependents.put(started, promoted);
    GroupMembership own = one.group();
    List<ResourceDefinition> unit = own == null ? List.of(one) : groups.get(own.name());
    for (ResourceDefinition member : unit) {
      GroupMembership other = member.group();
      boolean before = own == null || other == null || other.position() <= own.position();
      dependents.put(new InRole(member.id(), true), promoted);
      if (before) {
        dependents.put(new InRole(member.id(), false), started);
      }
      // The colocations of a member place its whole group. A cloned group also starts as one.
      for (ColocationConstraint colocation : member.constraints().colocations()) {
        if (colocation.score() == Score.INFINITY) {
          InRole dependent = colocation.role() == Role.PROMOTED ? promoted : started;
          named(colocation.with()).forEach(with -> add(with, colocation.withRole(), dependent));
        }
      }
      if (before || one.cloning() != null) {
        member.constraints().orders().forEach(order -> addOrder(order, started));
      }
    }
  }

  /** As in Pacemaker, an order of any kind waits for the {@code clone-min} of a clone. */
  private void addOrder(OrderConstraint order, InRole dependent) {
    for (ResourceDefinition first : named(order.first())) {
      ClonePolicy cloning = first.cloning();
      if (order.kind() == OrderKind.MANDATORY || (cloning != null && cloning.min() > 0)) {
        add(first, order.firstRole(), dependent);
      }
    }
  }

  private void add(ResourceDefinition needed, Role role, InRole dependent) {
    dependents.put(new InRole(needed.id(), role == Role.PROMOTED), dependent);
  }

  /** Returns what a constraint applies to. A member of a cloned group stands for all of it. */
  private List<ResourceDefinition> named(String name) {
    ResourceDefinition single = cib.resources().get(name);
    if (single == null) {
      return groups.get(name);
    }
    GroupMembership group = single.group();
    return group != null && single.cloning() != null ? groups.get(group.name()) : List.of(single);
  }

  private void spread(List<InRole> asked, Cause cause) {
    Deque<InRole> open = new ArrayDeque<>(asked);
    while (!open.isEmpty()) {
      InRole next = open.remove();
      if (causes.putIfAbsent(next, cause) == null) {
        open.addAll(dependents.get(next));
        cib.extended().waits().stream()
            .filter(wait -> wait.first().equals(next.resource()) && hasNoAlternativeLeft(wait))
            .forEach(wait -> open.add(InRole.after(wait.thenAction(), wait.then())));
      }
    }
  }

  private boolean hasNoAlternativeLeft(ExtendedConstraints.Wait wait) {
    return wait.failsWithout(id -> causes.containsKey(InRole.after(wait.firstAction(), id)));
  }
}
