package io.pacekeeper.core.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One way to fence a node: a group of devices that must all succeed, such as the two power strips
 * of a host. A node's topology lists such levels in the order in which they are tried.
 *
 * <p>With several devices, a node is dead as soon as all have switched off, whereas Pacemaker waits
 * until they have switched on again.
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
   * Returns the device actions that cut the host's power, in order. With several devices, each
   * action is "off" even for a reboot: rebooting redundant power supplies one after the other would
   * never leave the host without power.
   *
   * @param split the ids of the devices whose reboot is done as "off" followed by "on"
   */
  List<Task> tasks(FencingAction action, Set<String> split) {
    FencingAction each = devices.size() > 1 || split.containsAll(ids) ? FencingAction.OFF : action;
    return devices.stream().map(device -> new Task(device, each)).toList();
  }
}
