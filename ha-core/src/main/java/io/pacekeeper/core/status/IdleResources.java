package io.pacekeeper.core.status;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The resources that are not active although nobody has stopped them, where that is no failure: no
 * code is left for them, they lack a ticket, or they depend on what an administrator has disabled.
 *
 * @param withoutCode the resources that no node has code for
 * @param dependent the resources that would start if those that are disabled were not
 * @param withoutTicket the resources that wait for a ticket, each with the reason
 */
record IdleResources(
    Set<String> withoutCode, Set<String> dependent, Map<String, String> withoutTicket) {

  static IdleResources of(Cib cib, Instant now) {
    Set<String> inactive = inactive(cib);
    if (inactive.isEmpty()) {
      return new IdleResources(Set.of(), Set.of(), Map.of());
    }
    Set<String> withoutCode = new TreeSet<>();
    // Another node may have the code, and then its absence is a failure.
    if (cib.nodes().values().stream().allMatch(IdleResources::isOnline)) {
      inactive.stream().filter(id -> !hasCode(cib, id)).forEach(withoutCode::add);
    }
    inactive.removeAll(withoutCode);
    SortedMap<String, ResourceDefinition> enabled = new TreeMap<>(cib.resources());
    enabled.replaceAll((id, definition) -> enabled(definition));
    return new IdleResources(
        withoutCode,
        startedOnlyIn(cib.withResources(enabled), cib, inactive, now),
        withoutTicket(cib, inactive, now));
  }

  private static Map<String, String> withoutTicket(Cib cib, Set<String> inactive, Instant now) {
    Cib granted = cib;
    for (String ticket : Tickets.known(cib).keySet()) {
      granted = granted.withTicket(ticket, TicketStatus.GRANTED);
    }
    Map<String, String> reasons = new TreeMap<>();
    startedOnlyIn(granted, cib, inactive, now)
        .forEach(id -> reasons.put(id, "depends on a resource without its ticket"));
    for (ResourceDefinition definition : cib.resources().values()) {
      String ticket = Tickets.missing(definition, cib.tickets());
      if (ticket != null && inactive.contains(definition.id())) {
        reasons.put(definition.id(), "needs the ticket " + ticket);
      }
    }
    return reasons;
  }

  /** Returns the inactive resources that would start in a changed cluster, but not in this one. */
  private static Set<String> startedOnlyIn(
      Cib changed, Cib cib, Set<String> inactive, Instant now) {
    if (inactive.isEmpty() || changed.equals(cib)) {
      return Set.of();
    }
    Set<String> dependent = new TreeSet<>(inactive);
    try {
      dependent.removeAll(started(cib, now));
      dependent.retainAll(started(changed, now));
    } catch (RuntimeException | StackOverflowError undecided) {
      return Set.of(); // The status is needed most when nothing can be decided.
    }
    return dependent;
  }

  /** Returns the resources that the cluster should keep active and that are active nowhere. */
  private static Set<String> inactive(Cib cib) {
    Set<String> inactive = new HashSet<>();
    if (cib.options().stopAllResources() || cib.options().maintenanceMode()) {
      return inactive;
    }
    for (ResourceDefinition definition : cib.resources().values()) {
      if (definition.managed()
          && !definition.maintenance()
          && definition.targetRole() != TargetRole.STOPPED) {
        inactive.add(definition.id());
      }
    }
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach(
              (name, state) -> {
                if (state.phase().isPossiblyActive()) {
                  inactive.remove(InstanceName.resource(name));
                }
              });
    }
    return inactive;
  }

  private static boolean isOnline(NodeState node) {
    return node.membership() == Membership.ONLINE;
  }

  private static boolean hasCode(Cib cib, String resource) {
    return cib.nodes().values().stream().anyMatch(node -> node.agents().contains(resource));
  }

  private static ResourceDefinition enabled(ResourceDefinition definition) {
    return definition.targetRole() == TargetRole.STOPPED
        ? Overrides.apply(definition, "target-role", "Started")
        : definition;
  }

  private static Set<String> started(Cib cib, Instant now) {
    Set<String> started = new TreeSet<>();
    for (var action : Scheduler.schedule(cib, now).actions()) {
      if (action instanceof ResourceAction of && of.operation() == Operation.START) {
        started.add(InstanceName.resource(of.resource()));
      }
    }
    return started;
  }

  /** Returns why a resource is not active, or null if it is, or should be. */
  @Nullable String reason(String resource) {
    if (withoutCode.contains(resource)) {
      return "no node has its code";
    }
    return dependent.contains(resource)
        ? "depends on a disabled resource"
        : withoutTicket.get(resource);
  }

  /** Returns a warning for each application with resources that no node has code for. */
  Collection<String> warnings(ConfigDocument config) {
    List<String> warnings = new ArrayList<>();
    Set<String> left = new TreeSet<>(withoutCode);
    for (Map.Entry<String, Application> application : config.applications().entrySet()) {
      Set<String> ids = new TreeSet<>(left);
      ids.retainAll(application.getValue().resources().keySet());
      left.removeAll(ids);
      if (!ids.isEmpty() && application.getKey().equals(ConfigDocument.ADMINISTRATOR)) {
        warnings.add(
            "no node can run %s: install its agent and program on a host with pk host run, then run pk resource refresh"
                .formatted(String.join(", ", ids)));
      } else if (!ids.isEmpty()) {
        warnings.add(
            "no node has code for %s: if it is not needed any more, run pk resource forget %s, or raise the version of application %s"
                .formatted(String.join(", ", ids), String.join(" ", ids), application.getKey()));
      }
    }
    return warnings;
  }
}
