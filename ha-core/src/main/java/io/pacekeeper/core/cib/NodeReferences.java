package io.pacekeeper.core.cib;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.fencing.FencingSetup;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the names of nodes in definitions. A misspelt name there has no effect. */
public final class NodeReferences {
  private NodeReferences() {}

  /** Returns each name, with words for the first definition that has the name. */
  public static SortedMap<String, String> of(
      Collection<ResourceDefinition> resources, FencingSetup fencing) {
    SortedMap<String, String> named = new TreeMap<>();
    for (FencingDeviceDefinition device : fencing.devices().values()) {
      Stream.of(device.hosts(), device.ports().keySet(), device.delays().keySet())
          .flatMap(Collection::stream)
          .forEach(node -> named.putIfAbsent(node, "fencing device " + device.id()));
    }
    for (FencingTopology topology : fencing.topologies()) {
      if (topology.match() == FencingTopology.Match.NODE) {
        named.putIfAbsent(topology.target(), "a fencing topology");
      }
    }
    for (ResourceDefinition resource : resources) {
      for (LocationConstraint location : resource.locations()) {
        in(location).forEach(node -> named.putIfAbsent(node, "a location of " + resource.id()));
      }
    }
    return named;
  }

  private static List<String> in(LocationConstraint location) {
    Rule rule = location.rule();
    if (rule == null) {
      return List.of(Objects.requireNonNull(location.node()));
    }
    return rule.expressions().stream()
        .filter(one -> one.attribute().equals("#uname"))
        .filter(one -> one.operator() == Rule.Operator.EQ || one.operator() == Rule.Operator.NE)
        .map(one -> Objects.requireNonNull(one.value()))
        .toList();
  }
}
