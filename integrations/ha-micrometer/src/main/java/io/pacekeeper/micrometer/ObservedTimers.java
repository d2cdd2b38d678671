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
 * Tracks the timers that Micrometer's observation handler creates for a node's operations, so that
 * a resource's timers can be removed with that resource. A listener on the registry notes each new
 * timer. Searching the registry at each removal would be slow, because a search scans all meters.
 *
 * <p>Micrometer cannot unregister a listener, so the registry keeps this object alive. {@link
 * #close} therefore empties this object, to avoid a leak.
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

  // Guarded by this. Never call the registry while holding this lock: the registry calls this class
  // while holding its own lock, so the two could deadlock.
  private final Map<String, Set<Meter>> byResource = new HashMap<>();
  private boolean closed;

  private ObservedTimers(MeterRegistry registry, Tags ofNode) {
    this.registry = registry;
    this.ofNode = ofNode.stream().toList();
  }

  /** Starts tracking the existing and future timers that have the tags of this node. */
  static ObservedTimers in(MeterRegistry registry, Tags ofNode) {
    ObservedTimers timers = new ObservedTimers(registry, ofNode);
    registry.config().onMeterAdded(timers::note);
    registry.forEachMeter(timers::note);
    return timers;
  }

  private void note(Meter meter) {
    Meter.Id id = meter.getId();
    if (NAMES.contains(id.getName()) && id.getTags().containsAll(ofNode)) {
      // A meter filter may have dropped the resource tag. Such a timer is removed only when the
      // node is closed.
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
