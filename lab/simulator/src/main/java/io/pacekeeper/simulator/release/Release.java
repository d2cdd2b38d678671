package io.pacekeeper.simulator.release;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.NodeOptions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One build of an application, with all that it declares.
 *
 * @param name what the story calls it
 * @param version it stays 1 if nobody sets it
 * @param properties the cluster properties in its code
 * @param ofNodes what its nodes say of themselves: {@link #TIER} and {@link #CAPACITY}
 */
record Release(
    String name,
    String application,
    long version,
    Map<String, Service> services,
    Map<String, String> properties,
    Map<String, String> ofNodes) {
  static final String TIER = "tier";
  static final String CAPACITY = "capacity";
  static final Release EMPTY = new Release("", "default", 1, Map.of(), Map.of(), Map.of());

  Release {
    services = ImmutableSortedMap.copyOf(services);
    properties = ImmutableSortedMap.copyOf(properties);
    ofNodes = ImmutableSortedMap.copyOf(ofNodes);
  }

  Release named(String otherName, String otherApplication, long otherVersion) {
    return new Release(otherName, otherApplication, otherVersion, services, properties, ofNodes);
  }

  Release with(Service service) {
    return withServices(all -> all.put(service.id(), service));
  }

  Release withServices(Consumer<Map<String, Service>> edit) {
    Map<String, Service> others = new TreeMap<>(services);
    edit.accept(others);
    return new Release(name, application, version, others, properties, ofNodes);
  }

  /** Returns a copy with another value of a property, or with the default for an empty one. */
  Release withProperty(String property, String value) {
    return new Release(
        name, application, version, services, with(properties, property, value), ofNodes);
  }

  Release withOfNodes(String key, String value) {
    return new Release(name, application, version, services, properties, with(ofNodes, key, value));
  }

  private static Map<String, String> with(Map<String, String> map, String key, String value) {
    Map<String, String> changed = new TreeMap<>(map);
    changed.put(key, value);
    changed.values().removeIf(String::isEmpty);
    return changed;
  }

  /** Returns the service of this id, or the members of the group of this name. */
  List<Service> find(String idOrGroup) {
    return services.values().stream()
        .filter(one -> one.id().equals(idOrGroup) || one.get(Option.GROUP).equals(idOrGroup))
        .toList();
  }

  /** Returns a service and the other members of its group. */
  List<Service> groupOf(Service service) {
    return find(service.has(Option.GROUP) ? service.get(Option.GROUP) : service.id());
  }

  boolean hasVersionOf(Release other) {
    return application.equals(other.application) && version == other.version;
  }

  ResourceDefinition definition(Service service) {
    return service.definition(!properties.containsKey("symmetric-cluster"));
  }

  /** Returns what the node in this place declares. */
  List<ResourceDefinition> definitions(int place) {
    return services.values().stream().filter(one -> one.isIn(place)).map(this::definition).toList();
  }

  NodeOptions options() {
    NodeOptions options = NodeOptions.DEFAULTS.withApplication(application, version);
    for (Map.Entry<String, String> property : properties.entrySet()) {
      options = options.withClusterProperty(property.getKey(), property.getValue());
    }
    String tier = ofNodes.get(TIER);
    String capacity = ofNodes.get(CAPACITY);
    options = tier == null ? options : options.withAttribute(TIER, tier);
    return capacity == null ? options : options.withCapacity("memory", Integer.parseInt(capacity));
  }

  /** Returns all that it declares, as one line. */
  String describe() {
    return Stream.of(services.values(), properties.entrySet(), ofNodes.entrySet())
        .flatMap(part -> part.stream().map(Object::toString))
        .collect(
            Collectors.joining(" ", "%s is %s %s: ".formatted(name, application, version), ""));
  }

  @Override
  public String toString() {
    return name;
  }
}
