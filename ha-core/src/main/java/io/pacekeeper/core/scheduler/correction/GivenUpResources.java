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
 * Bans resources from the nodes whose applications have released (given up) them, unless a ban
 * would leave fewer resources running. For example, if node1 gives up a service, the service moves
 * to node2. If node2 gives the service up too and no other node can run the service, the oldest ban
 * is dropped, and the service returns to node1.
 *
 * <p>See {@code docs/decisions/0015-release.md}.
 */
public final class GivenUpResources {
  /** The constraint id of the bans, which the explanation of a placement shows. */
  public static final String ID = "released";

  /**
   * A resource that a node has given up, and its ban from that node. {@code token} is the fencing
   * token of the released activation, so a later release has a larger token.
   */
  private record GivenUp(String resource, long token, ResourceLocation ban) {}

  private GivenUpResources() {}

  /**
   * Schedules again with the bans of the given-up resources. Drops bans until the result runs no
   * less than the decision without bans.
   */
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

  /**
   * Returns those bans of given-up resources that the given decision has applied and not dropped.
   */
  public static List<ResourceLocation> kept(Cib cib, SchedulingResult decided) {
    return all(cib).stream().map(GivenUp::ban).filter(ban -> isIn(decided.cib(), ban)).toList();
  }

  private static boolean isIn(Cib cib, ResourceLocation ban) {
    ResourceDefinition definition = cib.resources().get(ban.resource());
    return definition == null
        ? cib.shards().locations().contains(ban)
        : definition.locations().contains(ban.location());
  }

  /**
   * Returns the cluster state with those bans of given-up resources that the scheduler would apply
   * now.
   */
  public static Cib banned(Cib cib, Instant now) {
    return all(cib).isEmpty()
        ? cib
        : cib.with(kept(cib, new Search(now, false).decideUnguarded(cib)));
  }

  /** Returns the resources that online nodes have given up, the oldest release first. */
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
    if (definition == null || isPinned(cib, definition, name, node.name())) {
      return;
    }
    ResourceState state = node.resource(name);
    boolean promotable = definition.isPromotable();
    // Ban the node only until the resource has a newer token there. A newer token means that the
    // resource is active or starting on the node again.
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

  /**
   * Returns whether a location with a score of INFINITY places a resource on the node, as after an
   * administrator's move. Such a location overrides the application's release.
   */
  private static boolean isPinned(
      Cib cib, ResourceDefinition definition, String name, String node) {
    return Stream.concat(
            definition.locations().stream(),
            cib.shards().locations().stream()
                .filter(one -> one.resource().equals(name))
                .map(ResourceLocation::location))
        .anyMatch(location -> node.equals(location.node()) && location.score() >= Score.INFINITY);
  }

  /**
   * Drops the oldest ban of each resource in {@code lacking}, which the bans have left without a
   * node. If none of these resources has a ban, drops the newest ban of any resource.
   */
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
