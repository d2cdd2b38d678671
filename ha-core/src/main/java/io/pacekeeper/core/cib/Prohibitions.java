package io.pacekeeper.core.cib;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ordered operations that must not begin on one node: because of maintenance, standby, a ban, a
 * target role or a missing ticket. The scheduler never decides on any of them, but an order can be
 * older than the prohibition.
 */
public final class Prohibitions {
  /** Nothing is forbidden. */
  public static final Prohibitions NONE = new Prohibitions();

  private static final Set<Operation> ALL =
      Set.of(Operation.START, Operation.PROMOTE, Operation.DEMOTE, Operation.STOP);
  private static final Set<Operation> RUNNING = Set.of(Operation.START, Operation.PROMOTE);
  private static final Set<Operation> PROMOTION = Set.of(Operation.PROMOTE);

  private final Set<Operation> ofAllResources = EnumSet.noneOf(Operation.class);
  private final Map<String, Set<Operation>> byResource = new HashMap<>();

  private Prohibitions() {}

  /**
   * Returns what is forbidden on a node.
   *
   * @param member the node's member document, whose attributes rules may name; or null
   */
  public static Prohibitions of(
      EffectiveResources effective,
      String node,
      NodeDocument settings,
      @Nullable MemberDocument member,
      Instant now) {
    Prohibitions result = new Prohibitions();
    ClusterOptions options = effective.options();
    if (options.maintenanceMode() || settings.isMaintenance(now)) {
      result.ofAllResources.addAll(ALL);
    } else if (options.stopAllResources() || settings.isStandby(now)) {
      result.ofAllResources.addAll(RUNNING);
    }
    Map<String, String> attributes = new HashMap<>(member == null ? Map.of() : member.attributes());
    attributes.putAll(settings.attributes());
    attributes.put("#uname", node);
    Map<String, Set<Operation>> byGroup = new HashMap<>();
    for (ResourceDefinition definition : effective.definitions().values()) {
      add(result.byResource, definition.id(), ofResource(definition, effective.tickets()));
      Set<Operation> shared = ofWholeGroup(definition, effective.tickets(), node, attributes);
      GroupMembership group = definition.group();
      if (group == null) {
        add(result.byResource, definition.id(), shared);
      } else {
        add(byGroup, group.name(), shared);
      }
    }
    for (ResourceDefinition definition : effective.definitions().values()) {
      GroupMembership group = definition.group();
      if (group != null) {
        add(result.byResource, definition.id(), byGroup.getOrDefault(group.name(), Set.of()));
      }
    }
    return result;
  }

  /** Returns what is forbidden for this resource alone, even if it is in a group. */
  private static Set<Operation> ofResource(
      ResourceDefinition definition, Map<String, TicketStatus> tickets) {
    if (!definition.managed() || definition.maintenance()) {
      return ALL;
    }
    if (definition.targetRole() == TargetRole.STOPPED
        || Tickets.missing(definition, tickets) != null) {
      return RUNNING;
    }
    boolean unpromoted = definition.targetRole() == TargetRole.UNPROMOTED;
    for (TicketConstraint needed : definition.constraints().tickets()) {
      unpromoted |= tickets.get(needed.ticket()) != TicketStatus.GRANTED;
    }
    return unpromoted && definition.isPromotable() ? PROMOTION : Set.of();
  }

  /** Returns what the bans and tickets of a resource forbid for all members of its group. */
  private static Set<Operation> ofWholeGroup(
      ResourceDefinition definition,
      Map<String, TicketStatus> tickets,
      String node,
      Map<String, String> attributes) {
    for (TicketConstraint needed : definition.constraints().tickets()) {
      if (tickets.get(needed.ticket()) != TicketStatus.GRANTED
          && needed.lossPolicy() != LossPolicy.FREEZE
          && needed.role() == Role.STARTED) {
        return RUNNING;
      }
    }
    Set<Operation> forbidden = Set.of();
    for (LocationConstraint location : definition.locations()) {
      Rule rule = location.rule();
      if (location.score() == -Score.INFINITY
          && (rule == null ? node.equals(location.node()) : rule.matches(attributes))) {
        if (location.role() != Role.PROMOTED) {
          return RUNNING;
        }
        forbidden = PROMOTION;
      }
    }
    return forbidden;
  }

  private static void add(Map<String, Set<Operation>> all, String name, Set<Operation> more) {
    if (!more.isEmpty()) {
      all.computeIfAbsent(name, key -> EnumSet.noneOf(Operation.class)).addAll(more);
    }
  }

  /** Returns whether an ordered operation of a resource, or of an instance of it, is forbidden. */
  public boolean forbids(Operation operation, String resource) {
    return ofAllResources.contains(operation)
        || byResource.getOrDefault(resource, Set.of()).contains(operation);
  }

  public boolean isEmpty() {
    return ofAllResources.isEmpty() && byResource.isEmpty();
  }
}
