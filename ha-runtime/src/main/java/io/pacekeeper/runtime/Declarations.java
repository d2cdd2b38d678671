package io.pacekeeper.runtime;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.api.internal.AgentSecrets;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import io.pacekeeper.runtime.fencing.FencingSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The resources and fencing devices that an application has given to a {@link NodeBuilder}. */
final class Declarations {
  private final Map<String, Resource> resources = new LinkedHashMap<>();

  private final List<Resource> turnedOff = new ArrayList<>();

  /** Where each resource comes from, for messages. */
  private final Map<String, String> origins = new LinkedHashMap<>();

  private final Map<String, FencingDevice> devices = new LinkedHashMap<>();
  private final List<FencingDeviceDefinition> definitions = new ArrayList<>();
  private final List<FencingTopology> topologies = new ArrayList<>();

  void addResource(Object resource) {
    String origin = resource instanceof Resource ? "a Resource" : resource.getClass().getName();
    add(AnnotatedResource.of(resource), origin);
    AnnotatedResource.jobsOf(resource).forEach(job -> add(job, "a job of " + origin));
  }

  private void add(Resource added, String origin) {
    AgentSecrets.requireNone(added.definition().agent());
    if (added.isTurnedOff()) {
      turnedOff.add(added);
      return;
    }
    String other = origins.putIfAbsent(added.id(), origin);
    if (other != null) {
      throw new IllegalArgumentException(
          "two resources have the id %s, %s and %s: give one of them another"
              .formatted(added.id(), other, origin));
    }
    resources.put(added.id(), added);
  }

  void addDevice(FencingDeviceDefinition definition, FencingDevice device) {
    Objects.requireNonNull(device, "device");
    DeviceCheck.require(definition, device);
    AgentSecrets.requireNone(definition.agent());
    if (devices.putIfAbsent(definition.id(), device) != null) {
      throw new IllegalArgumentException(
          "two fencing devices have the id " + definition.id() + ": give one of them another");
    }
    definitions.add(definition);
  }

  void addTopology(FencingTopology topology) {
    List<FencingTopology> all = new ArrayList<>(topologies);
    all.add(topology);
    FencingDefinition.of(List.of(), all);
    topologies.add(topology);
  }

  List<Resource> resources() {
    return Stream.concat(resources.values().stream(), turnedOff.stream()).toList();
  }

  FencingSettings fencing(int threads) {
    return new FencingSettings(FencingDefinition.of(definitions, topologies), devices, threads);
  }
}
