package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.core.controller.Moment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recurring monitors of one active resource, for the resource's current role. */
final class ResourceMonitors {
  /**
   * One recurring monitor. As in Pacemaker, the interval identifies a monitor: a change of the
   * timeout, of {@code onFail} or of the position does not make a new monitor.
   */
  static final class Recurring {
    private int position;
    private MonitorDefinition definition;

    private Recurring(int position, MonitorDefinition definition) {
      this.position = position;
      this.definition = definition;
    }

    /**
     * Returns the monitor's index in the resource's definition. Monitors that are due at the same
     * time run in this order.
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
   * One run of a monitor, and the monitor's definition when the run began. That definition decides
   * how the result is handled, even if the configuration changes during the run.
   */
  record Check(Recurring monitor, MonitorDefinition definition) {}

  /** The monitor definitions of all roles, as last passed to {@link #follow}. */
  private List<MonitorDefinition> defined = List.of();

  /**
   * The monitors of the resource's current role. While the resource is STARTED, each monitor is
   * either queued once or running.
   */
  private List<Recurring> current = List.of();

  /**
   * Whether the monitors are those of the promoted role. Becomes true when a promotion has
   * succeeded, not when the promotion begins.
   */
  private boolean promoted;

  /**
   * When the resource got its current role, or when its latest monitor run ended, whichever is
   * later.
   */
  private long checkedNanos;

  boolean has(Recurring monitor) {
    return current.contains(monitor);
  }

  boolean follows(List<MonitorDefinition> monitors) {
    return defined.equals(monitors);
  }

  long checkedNanos() {
    return checkedNanos;
  }

  /**
   * Replaces all monitors, because the resource has started or changed its role. Returns the new
   * monitors.
   */
  List<Recurring> restart(List<MonitorDefinition> monitors, boolean isPromoted, Moment now) {
    current = List.of();
    promoted = isPromoted;
    checkedNanos = now.nanos();
    return follow(monitors);
  }

  /**
   * Applies changed monitor definitions, and keeps each monitor whose interval is unchanged.
   * Returns the monitors that were added.
   */
  List<Recurring> follow(List<MonitorDefinition> monitors) {
    List<Recurring> former = new ArrayList<>(current);
    List<Recurring> next = new ArrayList<>();
    List<Recurring> added = new ArrayList<>();
    for (int position = 0; position < monitors.size(); position++) {
      MonitorDefinition definition = monitors.get(position);
      if (!definition.isFor(promoted)) {
        continue;
      }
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
    defined = monitors;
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

  /** Records that a monitor run of the resource has ended now. */
  void checked(Moment now) {
    checkedNanos = now.nanos();
  }
}
