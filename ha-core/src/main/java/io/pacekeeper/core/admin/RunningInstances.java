package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How many instances of resources have started, and how many of them are promoted. */
record RunningInstances(Map<Slot, Integer> counts) {
  /** A resource or a numbered instance in a role. */
  record Slot(String name, boolean promoted) {
    String resource() {
      return InstanceName.resource(name);
    }
  }

  static RunningInstances of(Cib cib) {
    Map<Slot, Integer> counts =
        new TreeMap<>(Comparator.comparing(Slot::promoted).thenComparing(Slot::name));
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            if (node.membership() == NodeState.Membership.ONLINE
                && state.phase() == ResourceState.Phase.STARTED) {
              counts.merge(new Slot(name, false), 1, Integer::sum);
              if (state.promotion().stage() == PromotionState.Stage.PROMOTED) {
                // Any number may be promoted in the place of another.
                counts.merge(new Slot(InstanceName.resource(name), true), 1, Integer::sum);
              }
            }
          });
    }
    return new RunningInstances(counts);
  }

  int count(Slot slot) {
    return counts.getOrDefault(slot, 0);
  }

  /** Returns those that run in another state of the cluster, too. */
  RunningInstances alsoIn(Cib cib) {
    RunningInstances other = of(cib);
    Map<Slot, Integer> common = new LinkedHashMap<>(counts);
    common.replaceAll((slot, count) -> Math.min(count, other.count(slot)));
    return new RunningInstances(common);
  }

  /** Returns the slots that have fewer instances in another state of the cluster. */
  RunningInstances lackingIn(Cib cib) {
    RunningInstances other = of(cib);
    Map<Slot, Integer> lacking = new LinkedHashMap<>(counts);
    lacking.keySet().removeIf(slot -> other.count(slot) >= count(slot));
    return new RunningInstances(lacking);
  }

  /**
   * Returns a slot to name in a message, one of these resources if possible; null if there is none.
   */
  @Nullable Slot first(List<String> preferred) {
    return Stream.concat(
            preferred.stream()
                .flatMap(id ->
                    counts.keySet().stream().filter(slot -> InstanceName.isOf(slot.name(), id))),
            counts.keySet().stream())
        .findFirst()
        .orElse(null);
  }

  String describe(Slot slot) {
    if (slot.promoted()) {
      return "a promoted instance of " + slot.name();
    }
    return count(slot) > 1 ? "an instance of " + slot.name() : slot.name();
  }
}
