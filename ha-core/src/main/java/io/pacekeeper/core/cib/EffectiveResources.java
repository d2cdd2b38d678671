package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The resources of the cluster: the definitions of all applications, with the overrides of
 * administrators applied.
 *
 * @param options the cluster's effective options
 * @param definitions the effective definitions, by id
 * @param circles the resources whose ordering constraints form a cycle, see {@link
 *     StartOrder#circles}
 * @param warnings one warning for each ignored setting, such as a resource that two applications
 *     declare or an unreadable override
 * @param nextEnd when a request, constraint or delay expires, so that this record must be built
 *     again; null for never
 * @param tickets the tickets that have ever been granted, by name
 * @param kinds the kind of each resource, such as single or sharded; a node's code must match it
 * @param crashes the starts of services during which a JVM has died
 * @param lastPrimaries the nodes on which each service was last promoted
 * @param replicaScores what the DC remembers of the replicas of each service
 * @param shards the administrators' requests for single shards
 * @param moves the location constraints that moves, bans and switchovers have added
 * @param graph the groups and constraints
 * @param restarts the resources and shards that an administrator is restarting
 */
public record EffectiveResources(
    ClusterOptions options,
    SortedMap<String, ResourceDefinition> definitions,
    SortedMap<String, String> circles,
    List<Problem> warnings,
    @Nullable Instant nextEnd,
    SortedMap<String, TicketStatus> tickets,
    KindsInForce kinds,
    List<CrashedStart> crashes,
    List<LastPrimary> lastPrimaries,
    List<ReplicaScores> replicaScores,
    ShardPlacement shards,
    List<ResourceLocation> moves,
    ConstraintGraph graph,
    Set<String> restarts) {

  public EffectiveResources {
    definitions = ImmutableSortedMap.copyOfSorted(definitions);
    circles = ImmutableSortedMap.copyOfSorted(circles);
    warnings = List.copyOf(warnings);
    tickets = ImmutableSortedMap.copyOfSorted(tickets);
  }

  /** Returns the numbered clones without a max. They have one number for each listed node. */
  public List<String> numberedByNodes() {
    return definitions.values().stream()
        .filter(one -> one.cloning() != null && one.isGloballyUnique() && one.cloning().max() == 0)
        .map(ResourceDefinition::id)
        .toList();
  }

  public EffectiveResources withoutLastPrimaries() {
    return new EffectiveResources(
        options,
        definitions,
        circles,
        warnings,
        nextEnd,
        tickets,
        kinds,
        crashes,
        /* lastPrimaries= */ List.of(),
        /* replicaScores= */ List.of(),
        shards,
        moves,
        graph,
        restarts);
  }

  /** Returns the resources that the applications declared, without overrides. */
  public static EffectiveResources of(ConfigDocument config) {
    return of(config, DirectivesDocument.EMPTY, Instant.MAX);
  }

  /**
   * Returns what a configuration has the cluster run. Of two applications that declare the same
   * resource the first by name wins; an override that cannot be read changes nothing.
   *
   * @param directives what operators want
   * @param now when that is: some of it may have ended
   */
  public static EffectiveResources of(
      ConfigDocument config, DirectivesDocument directives, Instant now) {
    try {
      return assemble(config, directives, now);
    } catch (RuntimeException | StackOverflowError e) {
      if (e instanceof RuntimeException
          && Arrays.stream(e.getStackTrace())
              .anyMatch(at -> at.getMethodName().equals("loadClass"))) {
        throw e; // This JVM is broken, not the config: it alone would leave everything alone.
      }
      return leftAlone(config, e);
    }
  }

  /**
   * Returns the declarations as they are, and everything in maintenance. Every node works with
   * this, so an exception would end all of them.
   */
  private static EffectiveResources leftAlone(ConfigDocument config, Throwable problem) {
    SortedMap<String, ResourceDefinition> definitions = new TreeMap<>();
    for (Application application : config.applications().values()) {
      application.resources().values().forEach(one -> definitions.putIfAbsent(one.id(), one));
    }
    return new EffectiveResources(
        config.options().withMaintenanceMode(true),
        definitions,
        new TreeMap<>(),
        List.of(
            Problem.of(
                    "config cannot be applied (%s), so all resources are left alone"
                        .formatted(problem),
                    "undo its last change, and report this error")
                .holdingBack(definitions.keySet())),
        null,
        config.tickets(),
        KindsInForce.of(config),
        List.of(),
        List.of(),
        List.of(),
        ShardPlacement.NONE,
        List.of(),
        ConstraintGraph.of(definitions),
        Set.of());
  }

  private static EffectiveResources assemble(
      ConfigDocument config, DirectivesDocument directives, Instant now) {
    List<Problem> warnings = new ArrayList<>();
    SortedMap<String, ResourceDefinition> definitions = new TreeMap<>();
    Map<String, String> owners = new HashMap<>();
    Map<String, ResourceConstraints> inCode = new HashMap<>();
    for (Map.Entry<String, Application> application : config.applications().entrySet()) {
      for (ResourceDefinition definition : application.getValue().resources().values()) {
        String owner = owners.putIfAbsent(definition.id(), application.getKey());
        if (owner == null) {
          boolean made = application.getKey().equals(ConfigDocument.ADMINISTRATOR);
          inCode.put(definition.id(), made ? ResourceConstraints.NONE : definition.constraints());
          definitions.put(
              definition.id(), made ? Overrides.withDefaults(definition, config) : definition);
        } else {
          warnings.add(
              Problem.of(
                  "resource %s is declared by the applications %s and %s: that of %s holds"
                      .formatted(definition.id(), owner, application.getKey(), owner),
                  "; ",
                  "rename one"));
        }
      }
    }
    // What names nothing that is declared waits for a release that brings it back.
    GroupSettings groups = GroupSettings.of(config);
    definitions.replaceAll(
        (id, definition) -> Overrides.apply(definition, groups.overrides(id), warnings));
    Instant nextEnd = directives.nextEnd(now);
    Map<String, List<LocationConstraint>> locations = new HashMap<>();
    for (ResourceLocation constraint : groups.admitting(constraints(config, directives))) {
      if (constraint.holds(now)) {
        nextEnd = Claim.earlier(nextEnd, constraint.until());
        locations
            .computeIfAbsent(constraint.resource(), resource -> new ArrayList<>())
            .add(constraint.location());
      }
    }
    definitions.replaceAll((id, definition) ->
        directed(definition, directives, groups, locations.getOrDefault(id, List.of()), now));
    ClonedGroups.unify(definitions, warnings);
    GroupTickets.share(definitions, config);
    InstanceLimit.apply(definitions, warnings);
    ConstraintGraph given = ConstraintGraph.of(definitions, inCode, config.overrides(), now);
    StartOrder order = StartOrder.of(definitions, given);
    ConstraintGraph graph = given.over(order.definitions());
    warnings.addAll(graph.warnings());
    warnings.addAll(order.warnings());
    nextEnd = Claim.earlier(nextEnd, graph.nextChange());
    return new EffectiveResources(
        options(config, directives, now),
        order.definitions(),
        order.circles(),
        warnings,
        nextEnd,
        config.tickets(),
        KindsInForce.of(config),
        directives.crashes(),
        directives.lastPrimaries(),
        directives.replicaScores(),
        ShardPlacement.of(directives, now),
        groups.placing(directives.locations()).stream().filter(one -> one.holds(now)).toList(),
        graph,
        RestartRequests.requested(directives, now));
  }

  /** Returns those constraints of the definitions that switchovers have made. */
  List<ResourceLocation> switchovers() {
    return moves.stream().filter(one -> one.location().role() == Role.PROMOTED).toList();
  }

  private static List<ResourceLocation> constraints(
      ConfigDocument config, DirectivesDocument directives) {
    List<ResourceLocation> all = new ArrayList<>(config.constraints());
    all.addAll(directives.locations());
    return all;
  }

  private static ClusterOptions options(
      ConfigDocument config, DirectivesDocument directives, Instant now) {
    ClusterOptions options = config.options();
    return Claim.anyHolds(directives.maintenance(), now)
        ? options.withMaintenanceMode(true)
        : options;
  }

  /** Applies claims and constraints to a definition. */
  private static ResourceDefinition directed(
      ResourceDefinition definition,
      DirectivesDocument directives,
      GroupSettings groups,
      List<LocationConstraint> constraints,
      Instant now) {
    String id = definition.id();
    boolean maintenance = Claim.anyHolds(groups.claims(directives.resourceMaintenance(), id), now);
    boolean stopped = Claim.anyHolds(groups.claims(directives.stopped(), id), now);
    if (constraints.isEmpty() && !maintenance && !stopped) {
      return definition;
    }
    EditedDefinition edited = new EditedDefinition(definition);
    edited.maintenance |= maintenance;
    if (stopped) {
      edited.targetRole = TargetRole.STOPPED;
    }
    // A clone may not be promotable any more.
    constraints.stream()
        .filter(one -> one.role() == Role.STARTED || definition.isPromotable())
        .forEach(edited.locations::add);
    return edited.build();
  }
}
