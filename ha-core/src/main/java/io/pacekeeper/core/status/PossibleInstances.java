package io.pacekeeper.core.status;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How many instances the scheduler would run if nothing had failed and nothing were left alone. It
 * is asked on first use, so the status of a cluster in which nothing is missing costs no decision.
 */
final class PossibleInstances {
  /**
   * The possible instances of a resource.
   *
   * @param asAsked with the stops that were asked for
   * @param enabled if no resource were disabled
   * @param unrestricted if all tickets were granted, too
   */
  record Range(int asAsked, int enabled, int unrestricted) {
    /** Returns a number of instances without those that the stops prevent. */
    int without(int declared) {
      if (unrestricted <= asAsked) {
        return declared;
      }
      return asAsked == 0 ? 0 : declared - (unrestricted - asAsked);
    }
  }

  private record Key(String resource, boolean promoted) {}

  private final Cib cib;
  private final Instant now;
  private Map<Key, Integer> asAsked = Map.of();
  private Map<Key, Integer> enabled = Map.of();
  private Map<Key, Integer> granted = Map.of();
  private @Nullable Boolean stopAsked;
  private boolean asked;
  private boolean known;

  PossibleInstances(Cib cib, Instant now) {
    this.cib = cib;
    this.now = now;
  }

  /** Returns the possible instances of a resource, or null if they tell nothing new. */
  @Nullable Range of(String resource, boolean promoted) {
    ResourceDefinition definition = cib.resources().get(resource);
    boolean onEveryNode =
        definition != null && definition.cloning() != null && definition.cloning().max() == 0;
    if (!asked && (onEveryNode || isAnyStopAsked())) {
      ask();
    }
    if (!known) {
      return null;
    }
    Key key = new Key(resource, promoted);
    int ifEnabled = enabled.getOrDefault(key, 0);
    int asItIs = asAsked.getOrDefault(key, 0);
    return new Range(
        asItIs, ifEnabled, Math.max(asItIs, Math.max(ifEnabled, granted.getOrDefault(key, 0))));
  }

  private boolean isAnyStopAsked() {
    if (stopAsked == null) {
      stopAsked =
          !granted(cib).equals(cib)
              || cib.resources().values().stream().anyMatch(PossibleInstances::isHeldBack);
    }
    return stopAsked;
  }

  private void ask() {
    asked = true;
    try {
      Cib sound = sound(cib);
      Cib allEnabled = enabled(sound);
      Cib allGranted = granted(allEnabled);
      asAsked = outcome(sound);
      enabled = allEnabled.equals(sound) ? asAsked : outcome(allEnabled);
      granted = allGranted.equals(allEnabled) ? enabled : outcome(allGranted);
      known = true;
    } catch (RuntimeException | StackOverflowError undecided) {
      known = false; // The status is needed most when nothing can be decided.
    }
  }

  /** Returns the cluster without failures, maintenance, and doubts about nodes. */
  private static Cib sound(Cib cib) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
    resources.replaceAll((id, definition) -> managed(definition));
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) -> sound(node));
    return cib.withResources(resources)
        .withNodes(nodes)
        .withOptions(cib.options().withMaintenanceMode(false));
  }

  private static ResourceDefinition managed(ResourceDefinition definition) {
    return definition.managed() && !definition.maintenance()
        ? definition
        : Overrides.apply(
            Overrides.apply(definition, "is-managed", "true"), "maintenance", "false");
  }

  private static NodeState sound(NodeState node) {
    boolean online = node.membership() == Membership.ONLINE;
    SortedMap<String, ResourceState> running = new TreeMap<>(node.resources());
    running.values().removeIf(state -> !online || state.phase() != ResourceState.Phase.STARTED);
    return new NodeState(
        node.name(),
        online ? Membership.ONLINE : Membership.OFFLINE,
        node.standby(),
        false,
        node.leaving(),
        node.attributes(),
        node.agents(),
        running,
        null,
        node.capacity(),
        node.released());
  }

  private static boolean isHeldBack(ResourceDefinition definition) {
    return definition.targetRole() == TargetRole.STOPPED
        || definition.targetRole() == TargetRole.UNPROMOTED;
  }

  private static Cib enabled(Cib cib) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
    resources.replaceAll(
        (id, one) -> isHeldBack(one) ? Overrides.apply(one, "target-role", "Started") : one);
    return cib.withResources(resources);
  }

  private static Cib granted(Cib cib) {
    Cib granted = cib;
    for (String ticket : Tickets.known(cib).keySet()) {
      granted = granted.withTicket(ticket, TicketStatus.GRANTED);
    }
    return granted;
  }

  /** Returns the instances that are active once the scheduler's decision is carried out. */
  private Map<Key, Integer> outcome(Cib supposed) {
    Map<Key, Integer> counts = new HashMap<>();
    for (NodeState node : supposed.nodes().values()) {
      node.resources()
          .forEach(
              (name, state) -> {
                add(counts, name, false, 1);
                add(counts, name, true, state.promotion().stage().isPossiblyPromoted() ? 1 : 0);
              });
    }
    for (var action : Scheduler.schedule(supposed, now).actions()) {
      if (action instanceof ResourceAction of) {
        Operation operation = of.operation();
        int change =
            switch (operation) {
              case START, PROMOTE -> 1;
              case STOP, DEMOTE -> -1;
              case MONITOR -> 0;
            };
        boolean ofRole = operation == Operation.PROMOTE || operation == Operation.DEMOTE;
        add(counts, of.resource(), ofRole, change);
      }
    }
    counts.replaceAll((key, count) -> Math.max(0, count));
    return counts;
  }

  private static void add(Map<Key, Integer> counts, String name, boolean promoted, int change) {
    counts.merge(new Key(InstanceName.resource(name), promoted), change, Integer::sum);
  }
}
