package io.pacekeeper.core.controller;

import io.pacekeeper.api.Names;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.fencing.DeviceActions;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Everything that a node's controller needs to know when it is created.
 *
 * @param node the node's name
 * @param host the host on which the node runs
 * @param pid the process id of the node's JVM
 * @param version the version of Pacekeeper that the node runs
 * @param incarnations returns a new random id each time the node joins
 * @param resources the resources that this node has code for
 * @param fencing the fencing devices that this node has code for, and their topology
 * @param settings the settings that the application chooses
 * @param hostAgents whether the node also runs the external agents that its application does not
 *     declare
 * @param machine where the external agents run
 * @param deviceActions the optional actions that each fencing device implements, by device id
 */
public record ControllerOptions(
    String node,
    String host,
    long pid,
    String version,
    Supplier<String> incarnations,
    List<ResourceDefinition> resources,
    FencingDefinition fencing,
    NodeOptions settings,
    boolean hostAgents,
    Machine machine,
    Map<String, DeviceActions> deviceActions) {

  public ControllerOptions {
    Names.requireValid("node", node);
    resources = List.copyOf(resources);
    deviceActions = Map.copyOf(deviceActions);
  }

  /** Creates the options of a node that runs only what its application declares. */
  public ControllerOptions(
      String node,
      String host,
      long pid,
      String version,
      Supplier<String> incarnations,
      List<ResourceDefinition> resources,
      FencingDefinition fencing,
      NodeOptions settings) {
    this(
        node,
        host,
        pid,
        version,
        incarnations,
        resources,
        fencing,
        settings,
        false,
        Machine.UNKNOWN,
        Map.of());
  }

  /** Returns the same options for a node on this machine. */
  public ControllerOptions on(Machine other) {
    return new ControllerOptions(
        node,
        host,
        pid,
        version,
        incarnations,
        resources,
        fencing,
        settings,
        hostAgents,
        other,
        deviceActions);
  }

  public ControllerOptions withDeviceActions(Map<String, DeviceActions> actions) {
    return new ControllerOptions(
        node,
        host,
        pid,
        version,
        incarnations,
        resources,
        fencing,
        settings,
        hostAgents,
        machine,
        actions);
  }

  /** Returns the node's lease. */
  public LeaseOptions lease() {
    return settings.lease();
  }
}
