package io.pacekeeper.api;

import io.pacekeeper.api.ClusterStatus.Activity;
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

/**
 * Derives the health of a cluster from its status.
 *
 * @param health the health
 * @param ailments the reasons why the cluster is not healthy, worst first
 */
record StatusHealth(Health health, List<String> ailments) {
  private static final int NAMED = 5;

  static StatusHealth of(ClusterStatus status) {
    List<String> failed = new ArrayList<>();
    List<String> degraded = new ArrayList<>();
    Dc dc = status.dc();
    if (dc == null || !dc.member()) {
      failed.add("there is no DC");
    }
    List<InstanceCount> down = new ArrayList<>();
    List<InstanceCount> reduced = new ArrayList<>();
    Set<String> onTheWay = new LinkedHashSet<>();
    Set<String> withoutInstance = new HashSet<>();
    for (InstanceCount count : status.instances()) {
      if (count.missing() == 0 || withoutInstance.contains(count.resource())) {
        continue;
      }
      if (count.active() == 0) {
        withoutInstance.add(count.resource()); // That none is promoted goes without saying.
      }
      if (count.changing() >= count.missing()) {
        onTheWay.add(count.resource());
      } else if (count.active() + count.changing() == 0
          || (count.numbered() && !count.promoted())) {
        down.add(count);
      } else {
        reduced.add(count);
      }
    }
    addMissing(down, failed);
    addMissing(reduced, degraded);
    if (!onTheWay.isEmpty()) {
      degraded.add(subject(List.copyOf(onTheWay)) + " being started or stopped");
    }
    for (NodeStatus node : status.nodes()) {
      if (node.membership() != Membership.ONLINE) {
        degraded.add(node.name() + " is " + StatusText.word(node.membership()));
      }
      NodeHealth told = node.details().health();
      if (told != null && told.color() == Color.RED) {
        degraded.add("the health of " + node.name() + " is RED");
      }
    }
    add(status.failures().size(), "failed action", degraded);
    long warnings =
        status.warningDetails().stream().filter(one -> one.kind() != Warning.Kind.ROLLOUT).count();
    add((int) warnings, "warning", degraded);
    Health health =
        !failed.isEmpty() ? Health.FAILED : degraded.isEmpty() ? Health.HEALTHY : Health.DEGRADED;
    List<String> ailments = new ArrayList<>(failed);
    ailments.addAll(degraded);
    return new StatusHealth(health, List.copyOf(ailments));
  }

  /** Counts resources of which nothing more is known than their status. */
  static List<InstanceCount> onceEach(List<ResourceStatus> resources, boolean stopAll) {
    List<InstanceCount> counts = new ArrayList<>();
    for (ResourceStatus resource : resources) {
      boolean wanted =
          resource.application() != null
              && resource.targetRole() != TargetRole.STOPPED
              && resource.idleBecause() == null
              && !stopAll;
      int active = places(resource, Phase.STARTED);
      int changing = places(resource, Phase.STARTING) + places(resource, Phase.STOPPING);
      counts.add(
          new InstanceCount(resource.id(), false, false, wanted ? 1 : 0, active, changing, null));
    }
    return counts;
  }

  /** Returns warnings with the kinds that are known of their texts. */
  static List<Warning> withKinds(List<String> texts, List<Warning> known) {
    Map<String, Warning> byText = new HashMap<>();
    known.forEach(warning -> byText.put(warning.text(), warning));
    return texts.stream()
        .map(text -> byText.getOrDefault(text, new Warning(Warning.Kind.OTHER, null, text)))
        .toList();
  }

  private static int places(ResourceStatus resource, Phase phase) {
    return (int)
        resource.active().stream()
            .filter(Activity::confirmed)
            .filter(one -> one.phase() == phase)
            .count();
  }

  /** Resources without any instance share an ailment if they share the remedy. */
  private static void addMissing(List<InstanceCount> counts, List<String> ailments) {
    Map<String, List<String>> absent = new LinkedHashMap<>();
    List<String> incomplete = new ArrayList<>();
    for (InstanceCount count : counts) {
      String rest =
          (count.promoted() ? "promoted" : "active")
              + (count.remedy() == null ? "" : ": " + count.remedy());
      if (count.active() == 0) {
        absent.computeIfAbsent(rest, any -> new ArrayList<>()).add(count.resource());
      } else {
        incomplete.add(
            "%s has %s of %s instances %s"
                .formatted(count.resource(), count.active(), count.wanted(), rest));
      }
    }
    List<String> all = new ArrayList<>();
    absent.forEach((rest, names) -> all.add(subject(names) + " not " + rest));
    all.addAll(incomplete);
    ailments.addAll(all.subList(0, Math.min(NAMED, all.size())));
    if (all.size() > NAMED) {
      ailments.add("more resources lack instances");
    }
  }

  /** Returns the first names with their verb, such as {@code cart, mail are}. */
  private static String subject(List<String> names) {
    String named = String.join(", ", names.subList(0, Math.min(NAMED, names.size())));
    String more = names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "";
    return named + more + (names.size() == 1 ? " is" : " are");
  }

  private static void add(int count, String what, List<String> ailments) {
    if (count > 0) {
      ailments.add(StatusText.count(count, what));
    }
  }
}
