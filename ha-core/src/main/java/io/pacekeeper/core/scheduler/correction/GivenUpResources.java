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
 * Moves a resource off a node whose application has "given it up", that is, has asked that another
 * node take the resource over. The move is forced by a ban from that node, unless the ban would
 * leave fewer resources running. For example, if node1 gives up a service, the service moves to
 * node2. If node2 gives the service up too and no other node can run it, the oldest ban is dropped,
 * and the service returns to node1.
 *
 * <p>See {@code docs/decisions/0015-release.md}.
 */
public final class GivenUpResources {
  /**
   * The id of the constraint that bans a resource from a node whose application has asked to move
   * the resource away. Users see this id in the explanation of a placement.
   */
  public static final String ID = "released";

  /**
   * A resource that an application has asked to move off its node, and the ban that keeps the
   * resource off that node.
   *
   * @param token the fencing token under which the resource ran there. Tokens grow with each start,
   *     so they order the bans by age
   */
  private record GivenUp(String resource, long token, ResourceLocation ban) {}

  private GivenUpResources() {}

  /**
   * Computes the placement again, with each resource banned from the nodes whose applications have
   * asked to move it away. If fewer resources would then run, drops bans until that is no longer
   * so.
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
   * Returns the bans that applications have asked for, and that the scheduler has honored in {@code
   * decided}. An application asks for a ban to move a resource off its node. The scheduler ignores
   * a ban that would leave fewer resources running.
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
   * Returns the cluster state with a ban added wherever an application has asked to move a resource
   * off its node. Leaves out the bans that the scheduler would drop to keep a resource running.
   */
  public static Cib banned(Cib cib, Instant now) {
    return all(cib).isEmpty()
        ? cib
        : cib.with(kept(cib, new Search(now, false).decideUnguarded(cib)));
  }

  /**
   * Returns the resources that applications have asked to move off their nodes, for online nodes
   * only. The resource that started earliest comes first.
   */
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
    // The ban ends once the resource has started (or become primary) on this node again. Its
    // fencing token is then larger than when the application asked to move it away.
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
   * Returns whether a placement rule forces the resource onto the node (a score of INFINITY), as
   * after an administrator's move. The resource then stays even if the node's application has asked
   * to hand it to another node.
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
   * Removes bans from {@code givenUp}, so that the resources in {@code lacking}, which got no node,
   * can be placed in the next try. Removes the oldest ban of each such resource. If none of them
   * has a ban, another resource's ban must be the cause, so the newest ban in the list is removed.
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
