package io.pacekeeper.core.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One level of a node's fencing topology: the devices that must all succeed to fence the node.
 *
 * @param number the level's position in the topology, from 1
 * @param ids the ids of the level's devices
 * @param devices the definitions of these devices; empty if the level cannot be used
 * @param problem why the level cannot be used, or null
 */
record FencingLevel(
    int number, List<String> ids, List<FencingDeviceDefinition> devices, @Nullable String problem) {
  /** One action of one device. */
  record Task(FencingDeviceDefinition device, FencingAction action) {}

  FencingLevel {
    ids = List.copyOf(ids);
    devices = List.copyOf(devices);
  }

  /**
   * Returns the actions of this level that cut the power, in order. If a host has several power
   * supplies, a reboot switches all of them off before it switches any on again; otherwise the host
   * would never be without power.
   */
  List<Task> tasks(FencingAction action) {
    FencingAction each = devices.size() > 1 ? FencingAction.OFF : action;
    return devices.stream().map(device -> new Task(device, each)).toList();
  }
}
