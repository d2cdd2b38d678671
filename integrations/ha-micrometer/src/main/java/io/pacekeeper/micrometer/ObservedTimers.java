package io.pacekeeper.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The timers that a registry's own handler has made of a node's observations, by resource. They are
 * noted when they appear, because each search in a registry reads all of its meters.
 *
 * <p>A registry cannot drop a listener, so it keeps this object, which is empty once it is closed.
 */
final class ObservedTimers implements AutoCloseable {
  private static final Set<String> NAMES =
      Set.of(
          MeterNames.OPERATION,
          MeterNames.OPERATION + ".active",
          MeterNames.JOB_RUN,
          MeterNames.JOB_RUN + ".active");

  private final MeterRegistry registry;
  private final List<Tag> ofNode;

  // Guarded by this. The registry holds its lock when it calls, so it is never called under ours.
  private final Map<String, Set<Meter>> byResource = new HashMap<>();
  private boolean closed;

  private ObservedTimers(MeterRegistry registry, Tags ofNode) {
    this.registry = registry;
    this.ofNode = ofNode.stream().toList();
  }

  /** Returns the timers of the node with these tags, both present and future ones. */
  static ObservedTimers in(MeterRegistry registry, Tags ofNode) {
    ObservedTimers timers = new ObservedTimers(registry, ofNode);
    registry.config().onMeterAdded(timers::note);
    registry.forEachMeter(timers::note);
    return timers;
  }

  private void note(Meter meter) {
    Meter.Id id = meter.getId();
    if (NAMES.contains(id.getName()) && id.getTags().containsAll(ofNode)) {
      // A filter may have dropped the tag. Such a timer stays until the node is closed.
      keep(Objects.requireNonNullElse(id.getTag(MeterNames.RESOURCE_TAG), ""), meter);
    }
  }

  private synchronized void keep(String resource, Meter meter) {
    if (!closed) {
      byResource.computeIfAbsent(resource, any -> new HashSet<>()).add(meter);
    }
  }

  /** Removes the timers of a resource from the registry. */
  void remove(String resource) {
    take(resource).forEach(registry::remove);
  }

  private synchronized Set<Meter> take(String resource) {
    return Objects.requireNonNullElse(byResource.remove(resource), Set.of());
  }

  @Override
  public void close() {
    List<String> resources;
    synchronized (this) {
      closed = true;
      resources = List.copyOf(byResource.keySet());
    }
    resources.forEach(this::remove);
  }
}
