package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What this node has to offer: its resources, attributes and fencing devices, and its guard. */
public final class NodeProfile {
  private final ClusterDocuments documents;
  private final NodeAttributes attributes;
  private final SortedMap<String, ResourceDefinition> declared = new TreeMap<>();
  private final SortedMap<String, String> devices = new TreeMap<>();
  private long declarations;
  private @Nullable String obstacle;
  private @Nullable String unguarded;

  public NodeProfile(ControllerOptions options, ClusterDocuments documents) {
    this.documents = documents;
    this.attributes = new NodeAttributes(options.settings().attributes());
    options.resources().forEach(definition -> declared.put(definition.id(), definition));
    options.fencing().devices().keySet().forEach(this::addDevice);
  }

  public NodeAttributes attributes() {
    return attributes;
  }

  /** Returns the resources that the application has code for, as it declares them. */
  public SortedMap<String, ResourceDefinition> declared() {
    return Collections.unmodifiableSortedMap(declared);
  }

  /**
   * Returns the definition of a resource in the cluster, or else the one that this node declares.
   */
  public ResourceDefinition definition(String id) {
    ResourceDefinition known = documents.effective().definitions().get(id);
    if (known == null) {
      known = declared.get(id);
    }
    return known == null ? ResourceDefinition.ofDefaults(id) : known;
  }

  /** Returns how often the declared resources have changed, so that nobody has to compare them. */
  public long declarations() {
    return declarations;
  }

  public void declare(ResourceDefinition definition) {
    declared.put(definition.id(), definition);
    declarations++;
  }

  public void withdraw(String resource) {
    declared.remove(resource);
    declarations++;
  }

  /** Returns why nothing can run on this node, or null if it can. */
  public @Nullable String obstacle() {
    return obstacle;
  }

  public void setObstacle(@Nullable String reason) {
    obstacle = reason;
  }

  /** Returns why no companion guards this node; empty if one does, null if that is not known. */
  public @Nullable String unguarded() {
    return unguarded;
  }

  public void setUnguarded(@Nullable String reason) {
    unguarded = reason;
  }

  /** Returns why each fencing device of this node cannot be used; empty if it can. */
  public SortedMap<String, String> devices() {
    return Collections.unmodifiableSortedMap(devices);
  }

  /** Adds a device that can be used, unless it is known. */
  public void addDevice(String id) {
    devices.putIfAbsent(id, "");
  }

  public void setDevice(String id, String problem) {
    devices.put(id, problem);
  }

  public void removeDevice(String id) {
    devices.remove(id);
  }
}
