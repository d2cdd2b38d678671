package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.core.controller.Moment;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;

/** The recurring monitors that are due, soonest first. A monitor that is running has no entry. */
final class MonitorQueue {
  /**
   * The next run of a monitor.
   *
   * @param monitor its index among those of the resource
   * @param activation which activation of the resource it is for
   */
  record Due(long atNanos, String resource, int monitor, int activation) {}

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(
          Comparator.comparingLong(Due::atNanos)
              .thenComparing(Due::resource)
              .thenComparingInt(Due::monitor));

  /** Schedules a monitor after its interval. */
  void schedule(LocalResource service, int index, MonitorDefinition monitor, Moment now) {
    queue.add(
        new Due(
            now.nanos() + monitor.interval().toNanos(), service.id, index, service.activation()));
  }

  /** Makes all waiting monitors of these resources due now. */
  void runNow(Set<String> resources, Moment now) {
    Set<Due> hastened = new TreeSet<>(queue.comparator());
    for (Due due : queue) {
      if (resources.contains(due.resource()) && now.nanos() - due.atNanos() < 0) {
        hastened.add(due);
      }
    }
    queue.removeAll(hastened);
    hastened.forEach(
        due -> queue.add(new Due(now.nanos(), due.resource(), due.monitor(), due.activation())));
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Returns whether the first monitor is due. */
  boolean isDue(Moment now) {
    Due first = queue.peek();
    return first != null && now.nanos() - first.atNanos() >= 0;
  }

  /** Returns when the first monitor is due; MAX_VALUE if there is none. */
  long wakeAtNanos() {
    Due first = queue.peek();
    return first == null ? Long.MAX_VALUE : first.atNanos();
  }

  /** Removes and returns the first monitor. */
  Due remove() {
    return queue.remove();
  }

  void clear() {
    queue.clear();
  }
}
