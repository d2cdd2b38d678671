package io.pacekeeper.api;

import io.pacekeeper.api.internal.InvalidDefinitionException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a resource, which the cluster stores: everything but the code. Applications
 * build it with {@link Resource}.
 *
 * @param id the id of the resource, unique in the cluster
 * @param priority the priority; resources with a higher one are placed first
 * @param stickiness how strongly the resource prefers to stay on its node, as a score
 * @param targetRole whether the cluster keeps the resource active or stopped
 * @param managed whether the cluster may start and stop the resource
 * @param maintenance whether the cluster leaves the resource alone, without monitors
 * @param requires the condition for a start
 * @param migrationThreshold the number of failures after which the resource is banned from a node;
 *     0 for none, with which a Java service by default moves at its third failure
 * @param failureTimeout how long after the last failure the failures on a node are forgotten; zero
 *     for the default: five minutes for a Java service without a migration threshold, else never
 * @param start the timeout of a start, and what follows if it fails
 * @param stop the timeout of a stop, and what follows if it fails
 * @param monitors the recurring monitors
 * @param locations the nodes that the resource prefers or avoids
 * @param group the resource's place in a group, or null
 * @param cloning how the resource is cloned, or null if it is not
 * @param constraints the constraints between this resource and others
 * @param needs what the resource needs of a node
 * @param handling live migration, notifications, and what happens if it is active twice
 */
public record ResourceDefinition(
    String id,
    int priority,
    int stickiness,
    TargetRole targetRole,
    boolean managed,
    boolean maintenance,
    Requires requires,
    int migrationThreshold,
    Duration failureTimeout,
    OperationDefinition start,
    OperationDefinition stop,
    List<MonitorDefinition> monitors,
    List<LocationConstraint> locations,
    @Nullable GroupMembership group,
    @Nullable ClonePolicy cloning,
    ResourceConstraints constraints,
    ResourceNeeds needs,
    ResourceHandling handling) {
  /** Creates a definition with the default handling. */
  public ResourceDefinition(
      String id,
      int priority,
      int stickiness,
      TargetRole targetRole,
      boolean managed,
      boolean maintenance,
      Requires requires,
      int migrationThreshold,
      Duration failureTimeout,
      OperationDefinition start,
      OperationDefinition stop,
      List<MonitorDefinition> monitors,
      List<LocationConstraint> locations,
      @Nullable GroupMembership group,
      @Nullable ClonePolicy cloning,
      ResourceConstraints constraints,
      ResourceNeeds needs) {
    this(
        id,
        priority,
        stickiness,
        targetRole,
        managed,
        maintenance,
        requires,
        migrationThreshold,
        failureTimeout,
        start,
        stop,
        monitors,
        locations,
        group,
        cloning,
        constraints,
        needs,
        ResourceHandling.DEFAULTS);
  }

  /** Creates a definition without a group, clones, constraints on other resources, or needs. */
  public ResourceDefinition(
      String id,
      int priority,
      int stickiness,
      TargetRole targetRole,
      boolean managed,
      boolean maintenance,
      Requires requires,
      int migrationThreshold,
      Duration failureTimeout,
      OperationDefinition start,
      OperationDefinition stop,
      List<MonitorDefinition> monitors,
      List<LocationConstraint> locations) {
    this(
        id,
        priority,
        stickiness,
        targetRole,
        managed,
        maintenance,
        requires,
        migrationThreshold,
        failureTimeout,
        start,
        stop,
        monitors,
        locations,
        null,
        null,
        ResourceConstraints.NONE,
        ResourceNeeds.NONE);
  }

  public ResourceDefinition {
    Names.requireValid("resource", id);
    Objects.requireNonNull(targetRole, "targetRole");
    Objects.requireNonNull(requires, "requires");
    Objects.requireNonNull(start, "start");
    Objects.requireNonNull(stop, "stop");
    Objects.requireNonNull(needs, "needs");
    priority = Score.clamp(priority);
    stickiness = Score.clamp(stickiness);
    failureTimeout = Durations.atMostTenYears(failureTimeout);
    if (migrationThreshold < 0) {
      throw new InvalidDefinitionException(
          id, "migrationThreshold must be 0 (none) or more, but it is " + migrationThreshold);
    }
    if (failureTimeout.isNegative()) {
      throw new InvalidDefinitionException(
          id,
          "failureTimeout must be zero (never) or longer, but it is "
              + Durations.format(failureTimeout));
    }
    monitors = List.copyOf(monitors);
    locations = List.copyOf(locations);
    requireConsistent(id, monitors, locations, group, cloning, constraints);
    requirePromotable(id, targetRole, cloning);
    requireDemotable(id, start, stop, monitors, cloning);
    handling.requirePossible(id, cloning);
  }

  private static void requireConsistent(
      String id,
      List<MonitorDefinition> monitors,
      List<LocationConstraint> locations,
      @Nullable GroupMembership group,
      @Nullable ClonePolicy cloning,
      ResourceConstraints constraints) {
    String problem = null;
    boolean promotable = cloning != null && cloning.isPromotable();
    if (!promotable && constraints.tickets().stream().anyMatch(one -> one.role() != Role.STARTED)) {
      problem =
          "a ticket has the role promoted or the loss policy demote, but the resource is not"
              + " promotable";
    } else if (group != null && group.name().equals(id)) {
      problem = "its group has the same name: give the group another one";
    } else if (!promotable
        && (monitors.stream().anyMatch(monitor -> monitor.role() != Role.STARTED)
            || locations.stream().anyMatch(location -> location.role() != Role.STARTED)
            || constraints.colocations().stream().anyMatch(one -> one.role() != Role.STARTED))) {
      problem =
          "a monitor, location or colocation names the role promoted or unpromoted, but the"
              + " resource is not promotable";
    } else if (constraints.colocations().stream().anyMatch(one -> one.with().equals(id))
        || constraints.orders().stream().anyMatch(one -> one.first().equals(id))) {
      problem = "it has a constraint on itself: name another resource";
    }
    if (problem != null) {
      throw new InvalidDefinitionException(id, problem);
    }
  }

  private static void requirePromotable(
      String id, TargetRole targetRole, @Nullable ClonePolicy cloning) {
    boolean ofPromotable = targetRole == TargetRole.PROMOTED || targetRole == TargetRole.UNPROMOTED;
    if (ofPromotable && (cloning == null || !cloning.isPromotable())) {
      throw new InvalidDefinitionException(
          id,
          "its target-role names the role promoted or unpromoted, but the"
              + " resource is not promotable");
    }
  }

  private static void requireDemotable(
      String id,
      OperationDefinition start,
      OperationDefinition stop,
      List<MonitorDefinition> monitors,
      @Nullable ClonePolicy cloning) {
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    String problem =
        start.onFail() == OnFail.DEMOTE
            ? "a start"
            : stop.onFail() == OnFail.DEMOTE
                ? "a stop"
                : promotion != null && promotion.demote().onFail() == OnFail.DEMOTE
                    ? "a demotion"
                    : monitors.stream()
                            .anyMatch(monitor ->
                                monitor.onFail() == OnFail.DEMOTE
                                    && monitor.role() != Role.PROMOTED)
                        ? "a monitor without the role promoted"
                        : null;
    if (problem != null) {
      throw new InvalidDefinitionException(
          id,
          problem
              + " cannot have on-fail=demote, which is only for promotions and for monitors with"
              + " the role promoted");
    }
  }

  /** Returns the external agent that runs the resource, or null if Java code does. */
  public @Nullable AgentDefinition agent() {
    return handling.agent();
  }

  /**
   * Returns the monitors that check an instance that is, or is not, promoted. If Java code has no
   * monitor for its primary, those without a role check the primary too.
   */
  public List<MonitorDefinition> monitorsFor(boolean promoted) {
    List<MonitorDefinition> own = monitors.stream().filter(one -> one.isFor(promoted)).toList();
    return own.isEmpty() && agent() == null
        ? monitors.stream().filter(one -> one.role() == Role.STARTED).toList()
        : own;
  }

  /** Returns whether the cluster promotes instances of this resource. */
  public boolean isPromotable() {
    return cloning != null && cloning.isPromotable();
  }

  /**
   * Returns whether the resource is an anonymous clone: several identical instances may be active
   * at the same time.
   */
  public boolean isAnonymousClone() {
    return cloning != null && !cloning.globallyUnique();
  }

  /** Returns whether the resource is a clone whose instances are numbered. */
  public boolean isGloballyUnique() {
    return cloning != null && cloning.globallyUnique();
  }

  /** Returns whether the resource is a numbered clone whose instances are shards. */
  public boolean isSharded() {
    return cloning != null && cloning.sharded();
  }

  /** Returns a definition with every default: stickiness 1, started, managed, no monitor. */
  public static ResourceDefinition ofDefaults(String id) {
    return new ResourceDefinition(
        id,
        0,
        1,
        TargetRole.STARTED,
        true,
        false,
        Requires.FENCING,
        0,
        Duration.ZERO,
        OperationDefinition.DEFAULT_START,
        OperationDefinition.DEFAULT_STOP,
        List.of(),
        List.of());
  }
}
