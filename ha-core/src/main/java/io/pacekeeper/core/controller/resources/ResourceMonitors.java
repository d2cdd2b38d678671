package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Moment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The monitors (recurring health checks) of one active resource. Which of them apply depends on the
 * resource's role: primary ("promoted") or not.
 */
final class ResourceMonitors {
  /**
   * One recurring health check. As in Pacemaker, the interval identifies the check: it stays the
   * same check if its timeout, its {@code onFail} or its position in the definition changes.
   */
  static final class Recurring {
    private int position;
    private MonitorDefinition definition;

    private Recurring(int position, MonitorDefinition definition) {
      this.position = position;
      this.definition = definition;
    }

    /**
     * Returns the monitor's index among those of its role. Monitors that are due at the same time
     * run in this order.
     */
    int position() {
      return position;
    }

    MonitorDefinition definition() {
      return definition;
    }

    long intervalNanos() {
      return definition.interval().toNanos();
    }
  }

  /**
   * One run of a health check, and the check's definition when the run began. That definition
   * decides how the result is handled, even if the configuration changes during the run.
   */
  record Check(Recurring monitor, MonitorDefinition definition) {}

  /**
   * The definitions of all the resource's health checks, for the primary or not, as last applied.
   * Kept to detect a changed configuration.
   */
  private List<MonitorDefinition> defined = List.of();

  /**
   * The health checks that apply to the resource's current role (primary or not). While the
   * resource is STARTED, each check is either queued once or running.
   */
  private List<Recurring> current = List.of();

  /**
   * Whether the health checks in use are those for the primary. Becomes true when the promotion to
   * primary has succeeded, not when it begins.
   */
  private boolean promoted;

  /**
   * When the resource last started, changed its role or finished a health check. A newly defined
   * check is first due one interval after this time.
   */
  private long checkedNanos;

  boolean has(Recurring monitor) {
    return current.contains(monitor);
  }

  boolean follows(ResourceDefinition resource) {
    return defined.equals(resource.monitors());
  }

  long checkedNanos() {
    return checkedNanos;
  }

  /**
   * Replaces all health checks, because the resource has started, or has become or ceased to be the
   * primary. Returns the new checks.
   */
  List<Recurring> restart(ResourceDefinition resource, boolean isPromoted, Moment now) {
    current = List.of();
    promoted = isPromoted;
    checkedNanos = now.nanos();
    return follow(resource);
  }

  /**
   * Applies changed definitions of health checks, and keeps each check whose interval is unchanged.
   * Returns the checks that were added, which the caller must schedule.
   */
  List<Recurring> follow(ResourceDefinition resource) {
    List<MonitorDefinition> monitors = resource.monitorsFor(promoted);
    List<Recurring> former = new ArrayList<>(current);
    List<Recurring> next = new ArrayList<>();
    List<Recurring> added = new ArrayList<>();
    for (int position = 0; position < monitors.size(); position++) {
      MonitorDefinition definition = monitors.get(position);
      Recurring monitor = removeSame(former, definition);
      if (monitor == null) {
        monitor = new Recurring(position, definition);
        added.add(monitor);
      } else {
        monitor.position = position;
        monitor.definition = definition;
      }
      next.add(monitor);
    }
    defined = resource.monitors();
    current = List.copyOf(next);
    return added;
  }

  private static @Nullable Recurring removeSame(List<Recurring> from, MonitorDefinition wanted) {
    for (int i = 0; i < from.size(); i++) {
      if (from.get(i).definition.interval().equals(wanted.interval())) {
        return from.remove(i);
      }
    }
    return null;
  }

  /** Records that a health check of the resource has ended now. */
  void checked(Moment now) {
    checkedNanos = now.nanos();
  }
}
