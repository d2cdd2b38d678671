package io.pacekeeper.api;

import io.pacekeeper.api.ClusterStatus.Color;
import io.pacekeeper.api.ClusterStatus.Dc;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeHealth;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the health of a cluster from its status.
 *
 * <p>Warnings about a rollout do not degrade the health, because everything runs and the rollout
 * ends by itself. Two other warnings may look harmless, but do degrade the health:
 *
 * <ul>
 *   <li>Two applications declare the same resource id. They may mean two different services, of
 *       which only one runs.
 *   <li>The whole cluster is in maintenance without an end time, which is easily forgotten.
 * </ul>
 *
 * @param health the health
 * @param details the reasons why the cluster is not healthy, worst first
 */
record StatusHealth(Health health, List<Problem> details) {
  private static final int NAMED = 5;

  /** A reason why the cluster is not healthy, and what to do about it if that is known. */
  record Problem(String cause, @Nullable String remedy) {
    Problem(String cause) {
      this(cause, null);
    }

    String text() {
      return remedy == null ? cause : cause + ": " + remedy;
    }
  }

  List<String> problems() {
    return details.stream().map(Problem::text).toList();
  }

  static StatusHealth of(ClusterStatus status) {
    List<Problem> failed = new ArrayList<>();
    List<Problem> degraded = new ArrayList<>();
    Dc dc = status.dc();
    boolean electing =
        status.warningDetails().stream().anyMatch(one -> one.kind() == Warning.Kind.ELECTION);
    boolean undecided = !electing && (dc == null || !dc.member());
    if (electing) {
      degraded.add(new Problem("a DC is being elected"));
    } else if (undecided) {
      StatusDiagnosis.obstacle(status).map(Problem::new).ifPresent(failed::add);
      failed.add(new Problem("there is no DC"));
    }
    List<InstanceCount> down = new ArrayList<>();
    List<InstanceCount> reduced = new ArrayList<>();
    List<InstanceCount> unknown = new ArrayList<>();
    List<InstanceCount> kept = new ArrayList<>();
    Map<String, Boolean> unwatched = unwatched(status);
    beingTakenOver(status).forEach(id -> unwatched.putIfAbsent(id, true));
    Set<String> idle = idle(status);
    Set<String> onTheWay = new LinkedHashSet<>();
    Set<String> withoutInstance = new HashSet<>();
    for (InstanceCount count : advised(status, undecided)) {
      if (count.missing() == 0 || withoutInstance.contains(count.resource())) {
        continue;
      }
      if (count.active() == 0) {
        withoutInstance.add(count.resource()); // That none is promoted goes without saying.
      }
      if (count.changing() >= count.missing()) {
        onTheWay.add(count.resource());
      } else if (unwatched.containsKey(count.resource())) {
        (isDown(count) && !unwatched.get(count.resource()) ? unknown : kept).add(count);
      } else if (isDown(count) && !idle.contains(count.resource())) {
        down.add(count);
      } else {
        reduced.add(count);
      }
    }
    // A service that keeps failing runs between its failures, but does not count as active yet.
    Set<String> running =
        status.resources().stream()
            .filter(one ->
                one.active().stream().anyMatch(it -> it.confirmed() && it.phase() == Phase.STARTED))
            .map(one -> one.id().split(":", 2)[0])
            .collect(Collectors.toSet());
    Map<Boolean, List<InstanceCount>> onProbation =
        down.stream()
            .collect(
                Collectors.partitioningBy(one ->
                    one.active() == 0 && !one.promoted() && running.contains(one.resource())));
    addMissing(onProbation.getOrDefault(false, List.of()), "", failed);
    addMissing(onProbation.getOrDefault(true, List.of()), "yet steadily ", failed);
    addMissing(unknown, "known to be ", failed);
    addMissing(reduced, "", degraded);
    addMissing(kept, "known to be ", degraded);
    for (LeavingNode leaving : LeavingNode.of(status).stream().limit(NAMED).toList()) {
      if (onTheWay.removeAll(Set.copyOf(leaving.stopping()))) {
        degraded.add(new Problem(leaving.problem()));
      }
    }
    if (!onTheWay.isEmpty()) {
      degraded.add(new Problem(subject(List.copyOf(onTheWay)) + " being started or stopped"));
    }
    addNodes(status.nodes(), degraded);
    add(status.failures().size(), "failed action", degraded);
    // A health check shows only the problems, and nothing else in it hints at this one.
    List<Problem> unprotected =
        status.warningDetails().stream()
            .filter(one -> one.kind() == Warning.Kind.NO_STANDBY)
            .map(one -> new Problem(one.text()))
            .limit(NAMED)
            .toList();
    degraded.addAll(unprotected);
    long warnings =
        status.warningDetails().stream()
            .filter(
                one -> one.kind() != Warning.Kind.ROLLOUT && one.kind() != Warning.Kind.ELECTION)
            .count();
    add((int) warnings - unprotected.size(), "warning", degraded);
    Health health =
        !failed.isEmpty() ? Health.FAILED : degraded.isEmpty() ? Health.HEALTHY : Health.DEGRADED;
    List<Problem> problems = new ArrayList<>(failed);
    problems.addAll(degraded);
    return new StatusHealth(health, List.copyOf(problems));
  }

  /**
   * Returns the counts with the remedies that the diagnosis would give. Without a DC, no remedy for
   * a single resource helps. Otherwise a warning that holds a resource back comes first.
   */
  private static List<InstanceCount> advised(ClusterStatus status, boolean undecided) {
    Map<String, Warning> holding = new HashMap<>();
    status.warningDetails().stream()
        .filter(one -> StatusDiagnosis.holdsBack(one) && one.remedy() != null)
        .forEach(one -> one.heldBack().forEach(id -> holding.putIfAbsent(id, one)));
    List<InstanceCount> counts = new ArrayList<>(status.instances());
    counts.replaceAll(count -> {
      Warning warning = holding.get(count.resource());
      if (undecided) {
        return count.because(null, null);
      }
      return warning == null ? count : count.because(warning.cause(), warning.remedy());
    });
    return counts;
  }

  /** Names the first nodes with each problem, and counts the others. */
  private static void addNodes(List<NodeStatus> nodes, List<Problem> problems) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (NodeStatus node : nodes) {
      String state = StatusText.word(node.membership());
      if (node.membership() != Membership.ONLINE && counts.merge(state, 1, Integer::sum) <= NAMED) {
        problems.add(new Problem(node.name() + " is " + state));
      }
      NodeHealth told = node.details().health();
      if (told != null
          && told.color() == Color.RED
          && counts.merge("RED", 1, Integer::sum) <= NAMED) {
        problems.add(new Problem("the health of " + node.name() + " is RED"));
      }
    }
    counts.forEach((state, all) -> {
      int more = all - NAMED;
      if (more > 0) {
        problems.add(
            new Problem(more + (more == 1 ? " more node is " : " more nodes are ") + state));
      }
    });
  }

  /** Returns the resources that are inactive for another reason than a failure. */
  static Set<String> idle(ClusterStatus status) {
    return status.resources().stream()
        .filter(resource -> resource.idleBecause() != null)
        .map(resource -> resource.id().split(":", 2)[0])
        .collect(Collectors.toSet());
  }

  private static boolean isDown(InstanceCount count) {
    return count.active() + count.changing() == 0 || (count.numbered() && !count.promoted());
  }

  /**
   * Returns the resources that may run on a host without a node, and for each whether maintenance
   * explains that.
   */
  private static Map<String, Boolean> unwatched(ClusterStatus status) {
    Map<String, Boolean> found = new HashMap<>();
    for (NodeStatus node : status.nodes()) {
      if (node.membership() != Membership.UNCLEAN
          || status.warningDetails().stream()
              .noneMatch(
                  one -> one.kind() == Warning.Kind.FENCING && node.name().equals(one.node()))) {
        continue;
      }
      for (ResourceStatus resource : status.resources()) {
        if (resource.active().stream()
            .anyMatch(one -> one.node().equals(node.name()) && one.phase() == Phase.UNKNOWN)) {
          found.merge(
              resource.id(), node.maintenance() || !resource.managed(), Boolean::logicalAnd);
        }
      }
    }
    return found;
  }

  /** Returns the resources that may have outlasted a node in maintenance, which is probing them. */
  private static Stream<String> beingTakenOver(ClusterStatus status) {
    Set<String> maintained =
        status.nodes().stream()
            .filter(NodeStatus::maintenance)
            .map(NodeStatus::name)
            .collect(Collectors.toSet());
    return status.resources().stream()
        .filter(resource ->
            resource.active().stream()
                .filter(one -> one.confirmed() && one.phase() == Phase.UNKNOWN)
                .filter(one -> !resource.failcounts().containsKey(one.node()))
                .anyMatch(one -> !resource.managed() || maintained.contains(one.node())))
        .map(ResourceStatus::id);
  }

  /**
   * Resources without any instance share a problem if they share the remedy. Those whose cause is
   * not known share one too, with the remedy of the first.
   */
  private static void addMissing(List<InstanceCount> counts, String doubt, List<Problem> problems) {
    Map<Problem, List<InstanceCount>> absent = new LinkedHashMap<>();
    List<Problem> incomplete = new ArrayList<>();
    for (InstanceCount count : counts) {
      String state = doubt + (count.promoted() ? "promoted" : "active");
      if (count.active() == 0) {
        Problem shared = new Problem(state, count.cause() == null ? null : count.remedy());
        absent.computeIfAbsent(shared, any -> new ArrayList<>()).add(count);
      } else {
        incomplete.add(
            new Problem(
                "%s has %s of %s instances %s"
                    .formatted(count.resource(), count.active(), count.wanted(), state),
                count.remedy()));
      }
    }
    List<Problem> all = new ArrayList<>();
    absent.forEach((shared, alike) -> {
      String names = subject(alike.stream().map(InstanceCount::resource).toList());
      all.add(new Problem(names + " not " + shared.cause(), alike.getFirst().remedy()));
    });
    all.addAll(incomplete);
    problems.addAll(all.subList(0, Math.min(NAMED, all.size())));
    if (all.size() > NAMED) {
      problems.add(new Problem("more resources lack instances"));
    }
  }

  /** Returns the first names with their verb, such as {@code cart, mail are}. */
  private static String subject(List<String> names) {
    return named(names) + (names.size() == 1 ? " is" : " are");
  }

  /** Returns the first names, and the number of the others. */
  static String named(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(NAMED, names.size())));
    return first + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "");
  }

  private static void add(int count, String what, List<Problem> problems) {
    if (count > 0) {
      problems.add(new Problem(StatusText.count(count, what)));
    }
  }
}
