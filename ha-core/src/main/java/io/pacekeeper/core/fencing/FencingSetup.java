package io.pacekeeper.core.fencing;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.api.fencing.FencingTopology.Match;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The fencing devices of all applications, and their topologies. A topology says which devices are
 * tried for a node, in which order, and which must succeed together.
 *
 * <p>A level that consists only of heuristics, which test a condition but switch nothing off,
 * always fails. Pacemaker would accept its success as a confirmed death.
 *
 * @param options the cluster's fencing options
 * @param devices the definitions of the devices, by id
 * @param topologies the topologies, in the order in which they are matched against a node's name
 * @param warnings one warning for each declaration that was ignored or cannot work
 */
public record FencingSetup(
    FencingOptions options,
    SortedMap<String, FencingDeviceDefinition> devices,
    List<FencingTopology> topologies,
    List<Problem> warnings) {
  public FencingSetup {
    devices = Collections.unmodifiableSortedMap(new TreeMap<>(devices));
    topologies = List.copyOf(topologies);
    warnings = List.copyOf(warnings);
  }

  /** Returns whether a configuration has any device. */
  public static boolean hasDevices(ConfigDocument config) {
    for (Application application : config.applications().values()) {
      if (!application.fencing().devices().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Collects the fencing devices from a configuration. If two applications declare the same device,
   * or both say which devices fence the same node, the first application by name wins.
   */
  public static FencingSetup of(ConfigDocument config) {
    List<Problem> warnings = new ArrayList<>();
    SortedMap<String, FencingDeviceDefinition> devices = new TreeMap<>();
    List<FencingTopology> topologies = new ArrayList<>();
    Map<String, String> owners = new HashMap<>();
    for (Map.Entry<String, Application> application : config.applications().entrySet()) {
      String name = application.getKey();
      for (FencingDeviceDefinition device : application.getValue().fencing().devices().values()) {
        if (isFirst(owners, "fencing device " + device.id(), name, warnings)) {
          devices.put(device.id(), device);
        }
      }
      for (FencingTopology topology : application.getValue().fencing().topologies()) {
        String what = topology.match() == Match.NODE ? "" : "nodes like ";
        if (isFirst(
            owners, "the fencing topology of " + what + topology.target(), name, warnings)) {
          topologies.add(topology);
        }
      }
    }
    topologies.forEach(topology -> check(topology, devices, warnings));
    if (!config.options().fencing().isLeaseEnough() && devices.isEmpty()) {
      warnings.add(
          Problem.of(
              "fencing is set to companion and no application declares a fencing device",
              "if a host is lost, confirm that with pk fence confirm"));
    }
    return new FencingSetup(config.options().fencing(), devices, topologies, warnings);
  }

  /**
   * Returns whether a fence agent (the program behind a device) is a heuristic: it only tests a
   * condition, such as a ping, and powers no host off. The agent's name decides, because its
   * metadata does not tell.
   */
  public static boolean isHeuristic(AgentDefinition agent) {
    return agent.name().startsWith("fence_heuristics_");
  }

  /**
   * Returns whether all devices named in {@code level} are heuristics. A heuristic only tests a
   * condition, such as a ping, and powers no host off. Only a device that is defined by a fence
   * agent (an external program) is recognized as a heuristic, by the agent's name.
   */
  public static boolean areHeuristics(
      List<String> level, Map<String, FencingDeviceDefinition> devices) {
    return level.stream().map(devices::get).allMatch(one -> one != null && isHeuristic(one));
  }

  /**
   * Returns the message that these devices cannot fence a node, because each only tests a condition
   * and none powers a host off.
   */
  public static String switchesNothing(List<String> level) {
    return String.join(" and ", level)
        + " cannot switch a host off: a heuristic needs a device in its level that does";
  }

  /**
   * Returns a warning for each device that only tests a condition, and is never called because no
   * node's list of fencing devices (its topology) names it.
   */
  public List<Problem> unusedHeuristics() {
    Set<String> used =
        topologies.stream()
            .flatMap(one -> one.levels().stream())
            .flatMap(List::stream)
            .collect(Collectors.toSet());
    return devices.values().stream()
        .filter(device -> isHeuristic(device) && !used.contains(device.id()))
        .map(device ->
            Problem.brief(
                "fencing device %s switches nothing, so it is not used until it shares a level with a device that does"
                    .formatted(device.id()),
                "add it to the level of such a device, or remove it"))
        .toList();
  }

  /** Returns whether any device can fence a node. */
  public boolean canFence(String node) {
    return levels(node).stream().anyMatch(level -> level.problem() == null);
  }

  /**
   * Describes the devices that are tried for a node, such as "ipmi, else pdu-a and pdu-b". Empty if
   * no device can be used.
   */
  public String means(String node) {
    return levels(node).stream()
        .filter(level -> level.problem() == null)
        .map(level -> String.join(" and ", level.ids()))
        .collect(Collectors.joining(", else "));
  }

  /**
   * Returns a warning for each declared device that this node cannot call.
   *
   * @param code the ids of the devices whose code is registered on this node
   */
  public List<String> missing(Set<String> code) {
    List<String> missing = new ArrayList<>();
    for (String device : devices.keySet()) {
      if (!code.contains(device)) {
        missing.add(
            "this node is DC and has no code for fencing device "
                + device
                + ", so it cannot use it: register the device on every node");
      }
    }
    return missing;
  }

  /**
   * Returns the ways to fence a node, in the order in which they are tried. Each is a group of
   * devices that must all succeed. A topology (a declared list of such groups) that names the node
   * wins over the first whose pattern matches. Without a topology, each device that can power the
   * node off is tried alone, in the order of the ids.
   */
  List<FencingLevel> levels(String node) {
    for (Match match : Match.values()) {
      for (FencingTopology topology : topologies) {
        if (topology.match() == match && topology.isFor(node)) {
          return levels(topology, node);
        }
      }
    }
    List<FencingLevel> levels = new ArrayList<>();
    for (FencingDeviceDefinition device : devices.values()) {
      if (device.fences(node) && !isHeuristic(device)) {
        levels.add(
            new FencingLevel(levels.size() + 1, List.of(device.id()), List.of(device), null));
      }
    }
    return levels;
  }

  private List<FencingLevel> levels(FencingTopology topology, String node) {
    List<FencingLevel> levels = new ArrayList<>();
    for (List<String> ids : topology.levels()) {
      int number = levels.size() + 1;
      List<FencingDeviceDefinition> known = new ArrayList<>();
      String problem = null;
      for (String id : ids) {
        FencingDeviceDefinition device = devices.get(id);
        if (device == null || !device.fences(node)) {
          problem = device == null ? id + " is not declared" : id + " is not for " + node;
          break;
        }
        known.add(device);
      }
      if (problem == null && areHeuristics(ids, devices)) {
        problem = switchesNothing(ids);
      }
      levels.add(new FencingLevel(number, ids, problem == null ? known : List.of(), problem));
    }
    return levels;
  }

  private static boolean isHeuristic(FencingDeviceDefinition device) {
    AgentDefinition agent = device.agent();
    return agent != null && isHeuristic(agent);
  }

  private static boolean isFirst(
      Map<String, String> owners, String what, String application, List<Problem> warnings) {
    String owner = owners.putIfAbsent(what, application);
    if (owner != null) {
      warnings.add(
          Problem.of(
              "%s is declared by the applications %s and %s: the one of %s is used"
                  .formatted(what, owner, application, owner),
              "; ",
              "remove the other"));
    }
    return owner == null;
  }

  private static void check(
      FencingTopology topology,
      SortedMap<String, FencingDeviceDefinition> devices,
      List<Problem> warnings) {
    for (List<String> level : topology.levels()) {
      if (areHeuristics(level, devices)) {
        warnings.add(
            Problem.brief(
                "the fencing topology of %s has a level in which %s"
                    .formatted(topology.target(), switchesNothing(level)),
                "add such a device to that level"));
      }
      for (String id : level) {
        FencingDeviceDefinition device = devices.get(id);
        if (device == null) {
          warnings.add(
              Problem.brief(
                  "the fencing topology of %s names the device %s, which no application declares"
                      .formatted(topology.target(), id),
                  "declare the device, or take it out of the topology"));
        } else if (topology.match() == Match.NODE && !device.fences(topology.target())) {
          warnings.add(
              Problem.of(
                  "the fencing topology of %s names the device %s, which is not for that node"
                      .formatted(topology.target(), id),
                  "add it to the device's hosts"));
        }
      }
    }
  }
}
