package io.pacekeeper.core.cib;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.constraint.RuleLocations;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private static final String NODE_NAME = "#uname";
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
    Map<String, String> attributes = new HashMap<>(settings.attributesWith(member));
    attributes.put(NODE_NAME, node);
    Map<String, TicketStatus> tickets = effective.tickets();
    for (ResourceDefinition definition : effective.definitions().values()) {
      result.add(definition, bySettings(definition));
      result.add(definition, byConstraints(definition, tickets, attributes));
    }
    for (RuleLocations.Preference one : effective.graph().locations().on(node, attributes)) {
      if (one.location().score() == -Score.INFINITY) {
        result.add(
            Objects.requireNonNull(effective.definitions().get(one.resource())),
            one.location().role() == Role.PROMOTED ? PROMOTION : RUNNING);
      }
    }
    Map<String, ResourceDefinition> definitions = effective.definitions();
    for (List<String> ids : effective.graph().groups().all().values()) {
      result.addGroup(ids.stream().map(definitions::get).toList(), tickets, attributes);
    }
    return result;
  }

  /**
   * A ban of a group goes to its first member, so the constraints of a member hold for the later
   * ones, too. They do not if the cluster leaves that member where it is.
   */
  private void addGroup(
      List<ResourceDefinition> members,
      Map<String, TicketStatus> tickets,
      Map<String, String> attributes) {
    Set<Operation> inherited = EnumSet.noneOf(Operation.class);
    for (ResourceDefinition member : members) {
      add(member, inherited);
      if (!isLeftAlone(member) && Tickets.freezing(member, true, tickets) == null) {
        inherited.addAll(byConstraints(member, tickets, attributes));
      }
    }
  }

  private static boolean isLeftAlone(ResourceDefinition definition) {
    return !definition.managed() || definition.maintenance();
  }

  private static Set<Operation> bySettings(ResourceDefinition definition) {
    if (isLeftAlone(definition)) {
      return ALL;
    }
    return switch (definition.targetRole()) {
      case STOPPED -> RUNNING;
      case UNPROMOTED -> PROMOTION;
      case STARTED, PROMOTED -> Set.of();
    };
  }

  /** Returns what the tickets and bans of a resource forbid on the node with these attributes. */
  private static Set<Operation> byConstraints(
      ResourceDefinition definition,
      Map<String, TicketStatus> tickets,
      Map<String, String> attributes) {
    if (Tickets.missing(definition, tickets) != null) {
      return RUNNING;
    }
    boolean unpromoted = false;
    for (TicketConstraint needed : definition.constraints().tickets()) {
      unpromoted |= tickets.get(needed.ticket()) != TicketStatus.GRANTED;
    }
    for (LocationConstraint location : definition.locations()) {
      if (location.score() == -Score.INFINITY && matches(location, attributes)) {
        if (location.role() != Role.PROMOTED) {
          return RUNNING;
        }
        unpromoted = true;
      }
    }
    return unpromoted ? PROMOTION : Set.of();
  }

  private static boolean matches(LocationConstraint location, Map<String, String> attributes) {
    Rule rule = location.rule();
    return rule == null
        ? Objects.equals(location.node(), attributes.get(NODE_NAME))
        : rule.matches(attributes);
  }

  private void add(ResourceDefinition definition, Set<Operation> more) {
    if (!more.isEmpty()) {
      byResource
          .computeIfAbsent(definition.id(), id -> EnumSet.noneOf(Operation.class))
          .addAll(more);
    }
  }

  /** Returns whether an ordered operation of a resource, or of an instance of it, is forbidden. */
  public boolean forbids(Operation operation, String resource) {
    return ofAllResources.contains(operation)
        || byResource.getOrDefault(resource, Set.of()).contains(operation);
  }

  /** Returns whether something is to be left alone, so that even its stop is forbidden. */
  public boolean forbidsAStop() {
    return ofAllResources.contains(Operation.STOP)
        || byResource.values().stream().anyMatch(some -> some.contains(Operation.STOP));
  }

  public boolean isEmpty() {
    return ofAllResources.isEmpty() && byResource.isEmpty();
  }
}
