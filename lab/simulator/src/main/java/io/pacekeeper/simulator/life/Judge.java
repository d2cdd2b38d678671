package io.pacekeeper.simulator.life;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.simulator.life.ObservedCalls.Running;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares the cluster with the {@link Model}, which says what should be running, after the cluster
 * has had time to react to the last change. Each check returns what is wrong, or null.
 *
 * <ul>
 *   <li>{@link #runs} checks that every instance that can run is running, and that nothing else
 *       runs. Each instance must be monitored at its current interval. An instance on a node where
 *       it cannot work does not count. After a fault on all nodes, the cluster has one minute to
 *       recover.
 *   <li>{@link #even} checks that the nodes' numbers of shards differ by at most one. The check is
 *       skipped during a deployment or maintenance, and while recent failures may affect the
 *       placement. After a fault of over five minutes, that can last for an hour.
 *   <li>{@link #truth} checks that the status shows each instance on the right node, and names
 *       every missing instance and node. If none is missing, the status must normally be healthy.
 *       It may be degraded while nodes disagree on the application's name or the number of shards,
 *       and after a fault until the services have run for seven minutes.
 *   <li>{@link #locates} checks that {@code locate} finds each instance on the right node.
 *   <li>{@link #bounded} checks that removed nodes and services leave nothing behind, except for a
 *       node's lease and last term.
 * </ul>
 */
record Judge(Model model, ObservedCalls observed) {
  /** Clocks drift, and a monitor takes its time. */
  private static final long MONITOR_SLACK_NANOS = 1_200_000_000;

  /** A service that kept failing counts as active after a minute, and its node must report that. */
  private static final long PROBATION_NANOS = 65_000_000_000L;

  /** How the problems say that they name only the first services. */
  private static final Pattern SHORTENED = Pattern.compile("and [0-9]+ more|more resources lack");

  /** What the store keeps of the nodes that it has forgotten last. */
  private static final Set<DocumentKey.Kind> KEPT =
      Set.of(DocumentKey.Kind.LEASE, DocumentKey.Kind.ELECTED);

  /** Everything that could run does, as it is declared, and nothing else. */
  @Nullable String runs() {
    for (Running one : observed.running()) {
      if (!model.hosts(one.id()).contains(one.node) && !model.maintenance) {
        return "Runs: " + one + " should have stopped";
      }
    }
    for (String id : model.services()) {
      if (!isDropped(id) && inForce(id) == null) {
        List<String> wrong = model.definitions(id).stream().map(this::difference).toList();
        return "Runs: " + id + " " + String.join(", or ", wrong);
      }
    }
    return null;
  }

  /** Shards are even within one, unless a deployment is unfinished or their failures count. */
  @Nullable String even(boolean failuresCount) {
    if (!model.isUnanimous() || model.maintenance) {
      return null;
    }
    for (String id : model.services()) {
      ResourceDefinition service = inForce(id);
      if (service != null && service.isSharded() && !(failuresCount && Feature.canFail(id))) {
        Map<String, Integer> shares = new TreeMap<>();
        model.hosts(id).forEach(node -> shares.put(node, 0));
        observed.running(id).forEach(one -> shares.merge(one.node, 1, Integer::sum));
        if (!shares.isEmpty()
            && Collections.max(shares.values()) - Collections.min(shares.values()) > 1) {
          return "Even: %s is spread as %s".formatted(id, shares);
        }
      }
    }
    return null;
  }

  private boolean isDropped(String id) {
    return model.isSuperseded(id) && !model.isOfNewestLiving(id) && observed.running(id).isEmpty();
  }

  private @Nullable ResourceDefinition inForce(String id) {
    return model.definitions(id).stream()
        .filter(one -> difference(one) == null)
        .max(Comparator.comparing(model::isDeclared))
        .orElse(null);
  }

  /** An instance that has started counts as running only if it works. */
  private List<Running> working(String id) {
    return observed.running(id).stream().filter(one -> model.worksOn(id, one.node)).toList();
  }

  private @Nullable String difference(ResourceDefinition service) {
    List<Running> running = working(service.id());
    int possible = model.possible(service);
    if (running.size() < possible) {
      return "has %s of %s instances that could run".formatted(running.size(), possible);
    } else if (running.size() > model.wanted(service) && !model.maintenance) {
      return "has %s instances, of %s that are wanted"
          .formatted(running.size(), model.wanted(service));
    }
    long promoted = running.stream().filter(one -> one.promoted).count();
    if (service.isPromotable() && possible > 0 && promoted != 1) {
      return "has " + promoted + " promoted instances";
    }
    for (Running one : running) {
      if (isNumbered(service)
          && InstanceName.instance(one.name) >= model.wanted(service)
          && !model.maintenance) {
        return "runs as " + one;
      }
      String wrong = model.maintenance ? null : monitoring(service, one);
      if (wrong != null) {
        return wrong;
      }
    }
    return null;
  }

  private @Nullable String monitoring(ResourceDefinition service, Running one) {
    if (service.monitorsFor(one.promoted).isEmpty()) {
      return null;
    }
    long interval = service.monitorsFor(one.promoted).getFirst().interval().toNanos();
    if (one.monitorGapNanos != 0
        && Math.abs(one.monitorGapNanos - interval) > MONITOR_SLACK_NANOS) {
      return "is monitored every %s ms on %s, instead of %s"
          .formatted(one.monitorGapNanos / 1_000_000, one.node, interval / 1_000_000);
    } else if (observed.unmonitoredNanos(one) > interval + MONITOR_SLACK_NANOS) {
      return "is not monitored every %s ms on %s".formatted(interval / 1_000_000, one.node);
    }
    return null;
  }

  private static boolean isNumbered(ResourceDefinition service) {
    ClonePolicy cloning = service.cloning();
    return cloning != null && cloning.globallyUnique();
  }

  /**
   * The status is healthy exactly if nothing is missing, and names what is.
   *
   * @param failuresCount whether services have failed so recently that the status may still show it
   */
  @Nullable String truth(ClusterStatus status, boolean failuresCount) {
    Map<String, Health> missing = missing();
    // Even if nothing is missing, the status must be degraded to remind the operator of two things.
    // One is a maintenance without an end time, which is the only kind in this simulation. The
    // other is a disabled service that was removed and declared again, and so is still disabled.
    boolean reminds = model.maintenance || !model.returned.ids().isEmpty();
    Health best = reminds ? Health.DEGRADED : Health.HEALTHY;
    Health least = missing.values().stream().max(Comparator.naturalOrder()).orElse(best);
    boolean excused = model.hasRivals() || (failuresCount && !status.failures().isEmpty());
    Health most = missing.isEmpty() && !excused ? best : Health.DEGRADED;
    if (model.services().stream()
        .anyMatch(
            id -> (missing.containsKey(id) && !model.hasLeftWithItsNodes(id)) || isDropped(id))) {
      most = Health.FAILED;
    }
    String said = status.health() + " " + status.problems() + " " + status.warnings();
    if (status.health().compareTo(least) < 0 || status.health().compareTo(most) > 0) {
      return "Truth: %s is missing, but the status is %s"
          .formatted(missing.isEmpty() ? "nothing" : missing.keySet(), said);
    }
    for (String name : missing.keySet()) {
      // A warning will do only for a declaration that is not in force, and node10 is not node1.
      String text = isOutdated(name) ? said : status.problems().toString();
      if (!Pattern.compile("\\b" + name + "\\b").matcher(text).find()
          && !SHORTENED.matcher(text).find()) {
        return "Truth: %s is missing, but the status does not name it: %s".formatted(name, said);
      }
    }
    return places(status);
  }

  /** Returns the nodes and services that users miss, each with the best health that it allows. */
  private Map<String, Health> missing() {
    Map<String, Health> missing = new TreeMap<>();
    model.absent().forEach(node -> missing.put(node, Health.DEGRADED));
    for (String id : model.services()) {
      ResourceDefinition service = inForce(id);
      if (service == null || isDropped(id)) {
        continue;
      }
      List<Running> running = working(id);
      boolean unpromoted =
          service.isPromotable()
              && !running.isEmpty()
              && running.stream().noneMatch(one -> one.promoted);
      if (running.size() < model.wanted(service)) {
        boolean down = running.isEmpty() || isNumbered(service);
        missing.put(id, down && !model.hasLeftWithItsNodes(id) ? Health.FAILED : Health.DEGRADED);
      } else if (unpromoted || isOutdated(id)) {
        missing.put(id, Health.DEGRADED);
      }
    }
    return missing;
  }

  /** Returns whether all nodes declare a service in another way than it runs. */
  private boolean isOutdated(String id) {
    ResourceDefinition service = inForce(id);
    return service != null && model.hasOneRelease() && !model.isDeclared(service);
  }

  /** Returns the services with fewer working instances in their highest role than users want. */
  Set<String> lacking() {
    Set<String> lacking = new TreeSet<>();
    for (String id : model.services()) {
      ResourceDefinition service = inForce(id);
      if (service != null && !isDropped(id)) {
        List<Running> running = working(id);
        if (service.isPromotable()
            ? model.wanted(service) > 0 && running.stream().noneMatch(one -> one.promoted)
            : running.size() < model.wanted(service)) {
          lacking.add(id);
        }
      }
    }
    return lacking;
  }

  /** Returns the services that can fail and lack nothing, but have an instance on probation. */
  Set<String> recovering(long nanos) {
    Set<String> recovering = new TreeSet<>();
    for (Running one : observed.running()) {
      if (Feature.canFail(one.id()) && nanos - one.fromNanos < PROBATION_NANOS) {
        recovering.add(one.id());
      }
    }
    recovering.removeAll(lacking());
    return recovering;
  }

  /** A node that asks finds each instance where it runs and in its role, and no other. */
  @Nullable String locates(String node, Effect.Located located) {
    for (String id : model.services()) {
      List<String> found =
          ServiceDirectory.find(located, id).stream()
              .map(one -> place(one.node(), one.role() == Role.PROMOTED))
              .sorted()
              .toList();
      List<String> seen =
          observed.running(id).stream().map(one -> place(one.node, one.promoted)).sorted().toList();
      if (!found.equals(seen)) {
        return "Truth: %s locates %s on %s, but it runs on %s".formatted(node, id, found, seen);
      }
      if (located.kinds().getOrDefault(id, ResourceKind.SINGLE).numbers() > 0) {
        List<String> owners =
            ServiceDirectory.owners(located, id, node).stream()
                .flatMap(Optional::stream)
                .map(one -> id + ":" + one.shard() + " on " + one.node())
                .sorted()
                .toList();
        List<String> shards =
            observed.running(id).stream()
                .map(one -> one.name + " on " + one.node)
                .sorted()
                .toList();
        if (!owners.equals(shards)) {
          return "Truth: %s names the owners %s, but they are %s".formatted(node, owners, shards);
        }
      }
    }
    return null;
  }

  private static String place(String node, boolean promoted) {
    return promoted ? node + " (promoted)" : node;
  }

  private @Nullable String places(ClusterStatus status) {
    Set<String> shown = new TreeSet<>();
    for (ClusterStatus.ResourceStatus resource : status.resources()) {
      resource.active().stream()
          .filter(activity -> activity.phase() == ClusterStatus.Phase.STARTED)
          .forEach(activity -> shown.add(resource.id() + " on " + activity.node()));
    }
    Set<String> seen = new TreeSet<>(observed.running().stream().map(Running::toString).toList());
    return shown.equals(seen)
        ? null
        : "Truth: the status shows %s, but %s run".formatted(shown, seen);
  }

  /** Nothing is left of the nodes and services that are gone. */
  @Nullable String bounded(ClusterStatus status, Collection<DocumentKey> documents) {
    List<String> left = new ArrayList<>();
    documents.stream()
        .filter(key -> !key.kind().isSingle() && !KEPT.contains(key.kind()))
        .filter(key -> key.kind() != DocumentKey.Kind.CHECKPOINTS) // They wait for a rollback.
        .filter(key -> !model.knows(key.node()))
        .forEach(key -> left.add(key.path()));
    status.resources().stream()
        .map(ClusterStatus.ResourceStatus::id)
        .filter(name -> !model.services().contains(InstanceName.resource(name)))
        .forEach(left::add);
    return left.isEmpty() ? null : "Bounded: the cluster still has " + left;
  }
}
