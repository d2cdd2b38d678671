package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps resources away from the nodes whose applications have given them up, as long as nothing
 * runs less for that. If no other node can run a resource, it comes back to the one that gave it up
 * first.
 *
 * <p>See {@code docs/decisions/0015-release.md}.
 */
public final class GivenUpResources {
  /** The id of the constraints, for explanations. */
  public static final String ID = "released";

  /** A resource that a node has given up. Later ones have larger tokens. */
  private record GivenUp(String resource, long token, ResourceLocation ban) {}

  private GivenUpResources() {}

  /** Decides again with as many of the bans as keep nothing down. */
  static SchedulingResult ban(SchedulingResult decided, Search search) {
    List<GivenUp> givenUp = all(decided.cib());
    while (!givenUp.isEmpty()) {
      List<ResourceLocation> bans = givenUp.stream().map(GivenUp::ban).toList();
      SchedulingResult banned = search.trial(decided.cib().with(bans), decided);
      Set<String> lacking = banned.runsLessThan(decided);
      if (lacking.isEmpty()) {
        return banned;
      }
      lift(givenUp, lacking);
    }
    return decided;
  }

  /** Returns the bans that a decision about this cluster has kept. */
  public static List<ResourceLocation> kept(Cib cib, SchedulingResult decided) {
    return all(cib).stream().map(GivenUp::ban).filter(ban -> isIn(decided.cib(), ban)).toList();
  }

  private static boolean isIn(Cib cib, ResourceLocation ban) {
    ResourceDefinition definition = cib.resources().get(ban.resource());
    return definition == null
        ? cib.shards().locations().contains(ban)
        : definition.locations().contains(ban.location());
  }

  /** Returns a cluster with the bans that count now. */
  public static Cib banned(Cib cib, Instant now) {
    return all(cib).isEmpty()
        ? cib
        : cib.with(kept(cib, new Search(now, false).decideUnguarded(cib)));
  }

  /** Returns what all nodes have given up, oldest first. */
  private static List<GivenUp> all(Cib cib) {
    List<GivenUp> all = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      if (node.membership() == Membership.ONLINE) {
        node.released().forEach((name, token) -> add(all, cib, node, name, token));
      }
    }
    all.sort(Comparator.comparingLong(GivenUp::token));
    return all;
  }

  private static void add(List<GivenUp> all, Cib cib, NodeState node, String name, long token) {
    ResourceDefinition definition = cib.resources().get(InstanceName.resource(name));
    if (definition == null || isWanted(cib, definition, name, node.name())) {
      return;
    }
    ResourceState state = node.resource(name);
    boolean promotable = definition.isPromotable();
    // With a newer token it is back, or on its way.
    if ((promotable ? state.promotion().token() : state.token()) <= token) {
      Role role = promotable ? Role.PROMOTED : Role.STARTED;
      LocationConstraint ban = new LocationConstraint(node.name(), null, -Score.INFINITY, role);
      all.add(
          new GivenUp(
              definition.id(),
              token,
              new ResourceLocation(
                  ID,
                  ShardPlacement.isShard(name, cib.resources()) ? name : definition.id(),
                  ban,
                  null)));
    }
  }

  /** Returns whether a resource has to be on a node, such as one that an administrator moves. */
  private static boolean isWanted(
      Cib cib, ResourceDefinition definition, String name, String node) {
    return Stream.concat(
            definition.locations().stream(),
            cib.shards().locations().stream()
                .filter(one -> one.resource().equals(name))
                .map(ResourceLocation::location))
        .anyMatch(location -> node.equals(location.node()) && location.score() >= Score.INFINITY);
  }

  /** Drops the oldest ban of each resource that lacks a node, or the newest one of all. */
  private static void lift(List<GivenUp> givenUp, Set<String> lacking) {
    boolean dropped = false;
    for (String resource : lacking) {
      for (GivenUp one : givenUp) {
        if (one.resource().equals(resource)) {
          givenUp.remove(one);
          dropped = true;
          break;
        }
      }
    }
    if (!dropped) {
      givenUp.remove(givenUp.size() - 1);
    }
  }
}
