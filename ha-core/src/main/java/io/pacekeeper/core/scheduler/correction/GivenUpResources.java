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
 * Moves a resource off a node whose application has given it up with {@code release()}. A ban from
 * that node forces the move, unless fewer resources would then run. For example, if node1 gives up
 * a service, the service moves to node2. If node2 gives the service up too and no other node can
 * run it, the oldest ban is dropped, and the service returns to node1.
 *
 * <p>The bans are derived from the nodes' reports in each decision. A stored ban would keep the
 * resource down if the other node died. While such a ban exists, which is for {@code releaseTime}
 * at most, a decision takes two to three times as long.
 */
public final class GivenUpResources {
  /** The id of these bans, which users see in the explanation of a placement. */
  public static final String ID = "released";

  /**
   * A given-up resource, and the ban that keeps it off its node.
   *
   * @param token the resource's fencing token on that node, which orders the bans by age
   */
  private record GivenUp(String resource, long token, ResourceLocation ban) {}

  private GivenUpResources() {}

  /**
   * Decides again with the bans. Drops bans as long as they leave fewer resources running.
   *
   * @param decided the placement without these bans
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
   * Returns the bans that {@code decided} honors, because they leave no fewer resources running.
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

  /** Returns the cluster with the bans that the scheduler would {@linkplain #kept keep}. */
  public static Cib banned(Cib cib, Instant now) {
    return all(cib).isEmpty()
        ? cib
        : cib.with(kept(cib, new Search(now, false).decideUnguarded(cib)));
  }

  /** Returns the resources that online nodes have given up, the earliest started first. */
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
    // A new start or promotion on this node has a larger token, and ends the ban.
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
   * Returns whether a location of INFINITY, such as an administrator's move, keeps the resource on
   * the node. The resource then stays although it was given up.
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
   * Removes the oldest ban of each resource in {@code lacking}, which got no node. If none of them
   * has a ban, another resource's ban must be the cause, so the newest ban is removed.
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
