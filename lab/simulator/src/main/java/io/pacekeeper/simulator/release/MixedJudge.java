package io.pacekeeper.simulator.release;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.simulator.release.ObservedCalls.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a cluster whose nodes have different releases, or which has lost all nodes of a release.
 * It is called when the cluster has finished reacting to the last change. Each check returns what
 * is wrong, or null. The rules are:
 *
 * <ul>
 *   <li>Services that are tied to each other, as by a constraint, all get their definitions from
 *       one release. Any running release will do, unless a release with a higher version is
 *       running.
 *   <li>Each of these services runs if it would run in a cluster of only that release's nodes.
 *   <li>The status names the services that do not run.
 * </ul>
 *
 * <p>There are two exceptions, which the status must report:
 *
 * <ul>
 *   <li>A service must stop before it can change its kind, for example to become a clone. If the
 *       cluster may not stop it, as in maintenance, the new definition has to wait.
 *   <li>Two services may both have to run beside a third one. If no node has the code of both, one
 *       of them may stay stopped.
 * </ul>
 */
final class MixedJudge {
  private final Fleet fleet;
  private final FreshClusters fresh;

  /** A node on which each service ran at the last check, unless a node has started since. */
  private final Map<String, String> served = new TreeMap<>();

  MixedJudge(Fleet fleet, FreshClusters fresh) {
    this.fleet = fleet;
    this.fresh = fresh;
  }

  void noteWhatIsServed(List<Instance> active) {
    served.clear();
    active.stream()
        .filter(one -> fleet.contenders().contains(fleet.node(one.node).release()))
        .forEach(one -> served.put(one.id(), one.node));
  }

  void forgetWhatWasServed() {
    served.clear();
  }

  @Nullable String verdict(Outcome actual) {
    for (Set<String> tied : Ties.of(fleet.contenders())) {
      String wrong = followsOneRelease(tied, actual);
      if (wrong != null) {
        return wrong;
      }
    }
    return Stream.of(
            namesWhatWaits(actual),
            namesWhatWasLost(actual),
            stopsWhatAVersionDrops(actual),
            servesTheNeighbour(actual))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private @Nullable String followsOneRelease(Set<String> tied, Outcome actual) {
    if (tied.stream().anyMatch(id -> cannotStopForItsNextKind(id, actual))) {
      return null;
    }
    List<Release> candidates =
        fleet.contenders().stream().filter(one -> !declared(one, tied).isEmpty()).toList();
    List<String> wrong = new ArrayList<>();
    for (Release release : candidates) {
      String difference = follows(release, tied, actual);
      if (difference != null) {
        wrong.add("by %s, %s".formatted(release, difference));
      }
    }
    List<Release> all = fleet.contenders();
    boolean oneRelease =
        all.stream().allMatch(one -> all.stream().allMatch(two -> Ties.areOneRelease(one, two)));
    return wrong.isEmpty() || (wrong.size() < candidates.size() && !oneRelease)
        ? null
        : String.join("; ", wrong);
  }

  /** What is unmanaged or in maintenance holds up its release, and the status has to say so. */
  private static boolean cannotStopForItsNextKind(String id, Outcome actual) {
    return actual.leavesAlone(id)
        && actual.instances(id, false) > 0
        && actual.status().warnings().stream()
            .anyMatch(one -> one.contains(id) && one.contains("waits for the stop"));
  }

  /** Services with their code on different nodes cannot both be colocated with a third. */
  private boolean competesForAPlace(Release release, Set<String> tied) {
    return fleet.contenders().stream()
        .anyMatch(other ->
            Ties.areOneRelease(release, other)
                && hasOwnFollower(release, other, tied)
                && hasOwnFollower(other, release, tied));
  }

  private static boolean hasOwnFollower(Release release, Release other, Set<String> tied) {
    return release.services().values().stream()
        .anyMatch(one ->
            tied.contains(one.id())
                && one.has(Option.WITH)
                && !other.services().containsKey(one.id()));
  }

  /** Returns those of these services of which a running node of a release has the code. */
  private List<String> declared(Release release, Set<String> ids) {
    return ids.stream()
        .filter(id -> fleet.nodes(release).stream().anyMatch(node -> node.service(id) != null))
        .toList();
  }

  private @Nullable String follows(Release release, Set<String> tied, Outcome actual) {
    Outcome alone = fresh.of(release, actual);
    List<String> ids = declared(release, tied);
    for (String id : ids) {
      String difference = actual.difference(id, alone);
      if (difference != null) {
        return difference;
      }
    }
    if (ids.stream().anyMatch(alone::leavesAlone)) {
      return null;
    }
    for (InstanceCount count : alone.status().instances()) {
      String id = count.resource();
      long has = actual.instances(id, count.promoted());
      long can = alone.instances(id, count.promoted());
      String what = count.promoted() ? "promoted instances" : "instances";
      if (!ids.contains(id)
          || RestJudge.followsOtherPlaces(release, id, actual, alone)
          || (count.promoted() && alone.promotesByChance(id))) {
        continue;
      }
      if (has < can && !competesForAPlace(release, tied)) {
        return "%s has %s of %s %s that its nodes can carry".formatted(id, has, can, what);
      } else if (has < count.wanted()
          && (actual.status().health() == Health.HEALTHY || !actual.names(id))) {
        return "%s has %s of %s %s, but the status is %s"
            .formatted(id, has, count.wanted(), what, actual.said());
      }
    }
    return null;
  }

  /** A service that only the release that is not in force would run is named, too. */
  private @Nullable String namesWhatWaits(Outcome actual) {
    for (Release release : fleet.contenders()) {
      for (String id : declared(release, release.services().keySet())) {
        if (!actual.definitions().containsKey(id) && !actual.names(id)) {
          return "%s of %s waits, but the status is %s".formatted(id, release, actual.said());
        }
      }
    }
    return null;
  }

  /** A service stays wanted for as long as the cluster knows the node that it was lost with. */
  private @Nullable String namesWhatWasLost(Outcome actual) {
    for (NodeStatus node : actual.status().nodes()) {
      for (String id : Maps.filterValues(served, node.name()::equals).keySet()) {
        if (fleet.nodes().stream().allMatch(other -> other.service(id) == null)
            && !actual.options().stopAllResources()
            && !actual.names(id)) {
          return "%s was lost with %s, but the status is %s"
              .formatted(id, node.name(), actual.said());
        }
      }
    }
    return null;
  }

  private @Nullable String stopsWhatAVersionDrops(Outcome actual) {
    for (Instance one : actual.active()) {
      if (!fleet.node(one.node).isNeighbour()
          && !actual.leavesAlone(one.id())
          && !isOfAVersionInForce(one.id(), actual)) {
        return one + " runs, although the higher version does not have it";
      }
    }
    return null;
  }

  /** A node that is down keeps its services wanted, as long as no higher version runs. */
  private boolean isOfAVersionInForce(String id, Outcome actual) {
    Stream<Release> down =
        actual.status().nodes().stream()
            .filter(node -> !fleet.runs(node.name()))
            .map(node -> fleet.lastRelease(node.name()))
            .filter(last ->
                fleet.contenders().stream()
                    .noneMatch(one ->
                        one.application().equals(last.application())
                            && one.version() > last.version()));
    return Stream.concat(fleet.contenders().stream(), down)
        .anyMatch(one -> one.services().containsKey(id));
  }

  /** A tie to another application stays, and is served if every release would serve it. */
  private @Nullable String servesTheNeighbour(Outcome actual) {
    for (Node node : Iterables.filter(fleet.nodes(), Node::isNeighbour)) {
      Service service = Iterables.getOnlyElement(node.release().services().values());
      String id = service.id();
      if (!node.release().definition(service).equals(actual.definitions().get(id))) {
        return "%s of the neighbour is defined as %s".formatted(id, actual.definitions().get(id));
      } else if (actual.instances(id, false) == 0
          && actual.instances(service.get(Option.AFTER), false) > 0
          && fleet.contenders().stream()
              .allMatch(release -> fresh.of(release, actual).instances(id, false) > 0)) {
        return id + " of the neighbour does not run";
      }
    }
    return null;
  }
}
