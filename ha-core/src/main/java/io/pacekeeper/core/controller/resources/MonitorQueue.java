package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.controller.resources.ResourceMonitors.Recurring;
import io.pacekeeper.core.controller.state.Lane;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The next runs of this node's monitors (recurring health checks of resources), soonest first. A
 * monitor leaves the queue while running, and is scheduled again when the run ends. For example, a
 * monitor with an interval of 10 s that takes 2 s begins every 12 s.
 */
final class MonitorQueue {
  /**
   * The next run of a health check. {@code position} is the check's index among those of its role,
   * and breaks ties in the queue. It is a copy, because the index can change and the sort key of a
   * queued entry must not.
   */
  record Due(long atNanos, LocalResource service, Recurring monitor, int position) {
    /**
     * Returns whether this health check is still needed: the resource is started, and has not
     * restarted, changed its role or dropped the check since the check was queued.
     */
    boolean isWanted() {
      return service.phase() == Phase.STARTED && service.monitors.has(monitor);
    }
  }

  private static final long POSTPONE_NANOS = 500_000_000;

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(
          Comparator.comparingLong(Due::atNanos)
              .thenComparing(due -> due.service().id)
              .thenComparingInt(Due::position));

  /**
   * The health checks that are due, but wait for a free slot, by resource. {@link Lane} limits how
   * many operations run at once, and reserves its last slots for resources with no running
   * operation.
   */
  private final Map<String, Deque<Due>> waitingForPlace = new LinkedHashMap<>();

  /**
   * Schedules the health checks of a resource that has started, or has become or ceased to be the
   * primary.
   */
  void restart(LocalResource service, Moment now, Conditions given) {
    ResourceDefinition defined = given.definition(service);
    for (Recurring monitor : service.monitors.restart(defined, service.isPromoted(), now)) {
      schedule(service, monitor, now);
    }
  }

  /**
   * Updates the schedule after the definitions of health checks have changed. A check that remains
   * keeps its due time. A new check is due one interval after the resource was last checked,
   * started or changed its role. So frequent changes cannot postpone checks, and a service that has
   * just started still gets a whole interval.
   */
  void follow(Collection<LocalResource> services, Moment now, Conditions given) {
    boolean changed = false;
    for (LocalResource service : services) {
      if (service.phase() != Phase.STARTED) {
        continue;
      }
      ResourceDefinition defined = given.definition(service);
      if (!service.monitors.follows(defined)) {
        changed = true;
        long unchecked = now.nanos() - service.monitors.checkedNanos();
        for (Recurring monitor : service.monitors.follow(defined)) {
          add(service, monitor, now.nanos() + Math.max(0, monitor.intervalNanos() - unchecked));
        }
      }
    }
    if (changed) {
      queue.removeIf(due -> !due.service().monitors.has(due.monitor()));
    }
  }

  /**
   * Schedules the next run of a health check one interval from now, unless the resource no longer
   * has that check.
   */
  void schedule(LocalResource service, Recurring monitor, Moment now) {
    if (service.monitors.has(monitor)) {
      add(service, monitor, now.nanos() + monitor.intervalNanos());
    }
  }

  /**
   * Postpones a due health check by at most 500 ms, because the node may not run checks right now.
   * The delay is short because such a state may last only a moment, as after an election.
   */
  void postpone(Due due, Moment now) {
    long delay = Math.min(POSTPONE_NANOS, due.monitor().intervalNanos());
    add(due.service(), due.monitor(), now.nanos() + delay);
  }

  private void add(LocalResource service, Recurring monitor, long atNanos) {
    queue.add(new Due(atNanos, service, monitor, monitor.position()));
  }

  /** Makes all queued health checks of these resources due now. */
  void runNow(Set<String> resources, Moment now) {
    Predicate<Due> waits =
        due -> resources.contains(due.service().id) && now.nanos() - due.atNanos() < 0;
    List<Due> hastened = queue.stream().filter(waits).toList();
    queue.removeIf(waits);
    hastened.forEach(due -> add(due.service(), due.monitor(), now.nanos()));
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  private boolean isDue(Moment now) {
    Due first = queue.peek();
    return first != null && now.nanos() - first.atNanos() >= 0;
  }

  /** Returns when the first health check is due; MAX_VALUE if there is none. */
  long wakeAtNanos() {
    Due first = queue.peek();
    return first == null ? Long.MAX_VALUE : first.atNanos();
  }

  /**
   * Removes and returns a due health check that may begin now, or returns null. If checks had to
   * wait, the resource with the fewest running operations goes first.
   *
   * @param lane limits how many operations run at the same time
   */
  @Nullable Due next(Lane lane, Moment now) {
    while (!lane.isFull() && isDue(now)) {
      Due due = queue.remove();
      String resource = due.service().resource;
      if (!waitingForPlace.containsKey(resource) && lane.admits(resource, false)) {
        return due;
      }
      waitingForPlace.computeIfAbsent(resource, any -> new ArrayDeque<>()).add(due);
    }
    if (waitingForPlace.isEmpty()) {
      return null;
    }
    String resource =
        Collections.min(waitingForPlace.keySet(), Comparator.comparingInt(lane::heldBy));
    Deque<Due> waiting = Objects.requireNonNull(waitingForPlace.get(resource));
    Due due = lane.admits(resource, false) ? waiting.remove() : null;
    if (waiting.isEmpty()) {
      waitingForPlace.remove(resource);
    }
    return due;
  }

  void clear() {
    queue.clear();
    waitingForPlace.clear();
  }
}
