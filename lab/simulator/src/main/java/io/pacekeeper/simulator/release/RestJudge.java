package io.pacekeeper.simulator.release;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.core.cib.ClusterProperty;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges a cluster at rest whose nodes all have one release. It is like a cluster that was started
 * with that release, apart from a higher {@code max-lease} and a number of instances that was kept.
 * Each check returns what is wrong, or null.
 */
record RestJudge(Fleet fleet, FreshClusters fresh) {
  @Nullable String verdict(Outcome actual) {
    Release release = Iterables.getOnlyElement(fleet.contenders());
    Outcome expected = fresh.of(release, actual);
    String wrong = definitions(actual, expected);
    wrong = wrong != null ? wrong : properties(actual, expected);
    wrong = wrong != null ? wrong : instances(release, actual, expected);
    return wrong != null ? wrong : status(release, actual, expected);
  }

  private static @Nullable String definitions(Outcome actual, Outcome expected) {
    for (String id : Sets.union(actual.definitions().keySet(), expected.definitions().keySet())) {
      String difference = actual.difference(id, expected);
      if (difference != null) {
        return difference;
      }
    }
    return null;
  }

  private static @Nullable String properties(Outcome actual, Outcome expected) {
    boolean leaseStays = actual.options().maxLease().compareTo(expected.options().maxLease()) > 0;
    for (ClusterProperty property : ClusterProperty.byName().values()) {
      String is = property.value(actual.options());
      String should = property.value(expected.options());
      if (!is.equals(should) && !(leaseStays && property.name().equals("max-lease"))) {
        return "%s is %s instead of %s".formatted(property.name(), is, should);
      }
    }
    return null;
  }

  private @Nullable String instances(Release release, Outcome actual, Outcome expected) {
    Set<String> ids = new TreeSet<>(release.services().keySet());
    actual.active().forEach(one -> ids.add(one.id()));
    ids.addAll(expected.definitions().keySet());
    for (String id : ids) {
      Set<String> tied =
          Ties.byConstraints(fleet.nodes().stream().map(Node::release).toList()).stream()
              .filter(set -> set.contains(id))
              .findFirst()
              .orElse(Set.of(id));
      for (boolean promoted : List.of(false, true)) {
        long has = actual.instances(id, promoted);
        long should = expected.instances(id, promoted);
        if (has != should
            && !(promoted && expected.promotesByChance(id))
            && tied.stream().noneMatch(expected::leavesAlone)
            && !followsOtherPlaces(release, id, actual, expected)
            && !(has > should && mayGoOn(release, tied))) {
          return "%s has %s %sinstances instead of %s"
              .formatted(id, has, promoted ? "promoted " : "", should);
        }
      }
    }
    return null;
  }

  /**
   * Returns whether the past decides how much of a service can run. Running numbered instances do
   * not spread, and two services stay where they are, although a group has to run beside both.
   */
  static boolean followsOtherPlaces(Release release, String id, Outcome actual, Outcome expected) {
    Service service = release.services().get(id);
    if (service == null) {
      return false;
    }
    List<Service> followed =
        release.groupOf(service).stream()
            .filter(member -> member.has(Option.WITH))
            .flatMap(member -> release.find(member.get(Option.WITH)).stream())
            .distinct()
            .toList();
    return followed.stream()
        .anyMatch(with ->
            ((with.kind().numbered() || followed.size() > 1)
                    && !actual.nodes(with.id()).equals(expected.nodes(with.id())))
                || followsOtherPlaces(release, with.id(), actual, expected));
  }

  /** Returns whether a release lets services go on running that it would not start. */
  private static boolean mayGoOn(Release release, Set<String> tied) {
    return release.properties().containsKey("min-members")
        || release.services().values().stream()
            .anyMatch(one -> tied.contains(one.id()) && one.has(Option.AFTER_SYMMETRICAL));
  }

  private @Nullable String status(Release release, Outcome actual, Outcome expected) {
    Release kept = fresh.withNumbersKept(release, actual);
    for (Service service : kept.services().values()) {
      if (!release.services().containsValue(service) && !actual.names(service.id())) {
        return "%s keeps its number, but the status is %s".formatted(service.id(), actual.said());
      }
    }
    ClusterStatus status = actual.status();
    boolean excused =
        !kept.equals(release)
            || release.services().keySet().stream().anyMatch(expected::promotesByChance)
            || release.services().keySet().stream()
                .anyMatch(id -> followsOtherPlaces(release, id, actual, expected))
            || !actual.options().equals(expected.options())
            || status.nodes().stream().anyMatch(node -> node.membership() != Membership.ONLINE);
    return expected.status().health() == Health.HEALTHY
            && status.health() != Health.HEALTHY
            && !excused
        ? "nothing is missing, but the status is " + actual.said()
        : null;
  }
}
