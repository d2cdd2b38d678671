package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceHandling;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TicketConstraint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds live migration, notifications, tickets, and promotable or globally unique groups to
 * declarations. It is a step of its own, so that the seeds of earlier faults keep their meaning.
 */
public final class RandomFeatures {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final OperationDefinition OPERATION =
      new OperationDefinition(TIMEOUT, OnFail.RESTART);

  private RandomFeatures() {}

  /** Returns the same resources with more features, some of which need one of these tickets. */
  public static List<ResourceDefinition> addTo(
      List<ResourceDefinition> resources, List<String> tickets, SeededRandom random) {
    Map<String, ClonePolicy> groups = new HashMap<>();
    List<ResourceDefinition> changed = new ArrayList<>();
    for (ResourceDefinition one : resources) {
      GroupMembership group = one.group();
      ClonePolicy own = one.cloning();
      ClonePolicy cloning =
          group == null || own == null
              ? own
              : groups.computeIfAbsent(group.name(), name -> ofGroup(own, random));
      List<TicketConstraint> needed =
          tickets.isEmpty() || random.chance(0.8)
              ? List.of()
              : List.of(ticket(random.pick(tickets), cloning, random));
      changed.add(
          new ResourceDefinition(
              one.id(),
              one.priority(),
              one.stickiness(),
              one.targetRole(),
              one.managed(),
              one.maintenance(),
              one.requires(),
              one.migrationThreshold(),
              one.failureTimeout(),
              one.start(),
              one.stop(),
              one.monitors(),
              one.locations(),
              group,
              cloning,
              new ResourceConstraints(
                  one.constraints().colocations(), one.constraints().orders(), needed),
              one.needs(),
              handling(cloning, random)));
    }
    return changed;
  }

  private static ClonePolicy ofGroup(ClonePolicy own, SeededRandom random) {
    boolean unique = random.chance(0.5);
    return new ClonePolicy(
        own.max(),
        unique ? 2 : 1,
        own.min(),
        own.interleave(),
        own.ordered(),
        unique,
        unique ? null : new PromotionPolicy(1, 1, OPERATION, OPERATION),
        /* sharded= */ false,
        /* from= */ 0);
  }

  private static TicketConstraint ticket(
      String name, @Nullable ClonePolicy cloning, SeededRandom random) {
    boolean promoted = cloning != null && cloning.isPromotable() && random.chance(0.7);
    LossPolicy usual = promoted ? LossPolicy.DEMOTE : LossPolicy.STOP;
    return new TicketConstraint(
        name,
        random.pick(List.of(usual, LossPolicy.FENCE, LossPolicy.FREEZE)),
        promoted ? Role.PROMOTED : Role.STARTED);
  }

  private static ResourceHandling handling(@Nullable ClonePolicy cloning, SeededRandom random) {
    boolean migrates = (cloning == null || cloning.globallyUnique()) && random.chance(0.7);
    return ResourceHandling.DEFAULTS
        .withMigration(migrates ? new MigrationPolicy(TIMEOUT, TIMEOUT) : null)
        .withNotifyTimeout(cloning != null && random.chance(0.7) ? TIMEOUT : null);
  }
}
