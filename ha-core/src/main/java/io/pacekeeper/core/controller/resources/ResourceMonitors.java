package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.core.controller.Moment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recurring monitors of one active resource, for the role that it has. */
final class ResourceMonitors {
  /**
   * One monitor. As in Pacemaker, its interval identifies it: it stays the same monitor if its
   * timeout, its reaction or its position changes.
   */
  static final class Recurring {
    private int position;
    private MonitorDefinition definition;

    private Recurring(int position, MonitorDefinition definition) {
      this.position = position;
      this.definition = definition;
    }

    /** Returns its index in the definition, which orders monitors that are due together. */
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

  /** One run of a monitor, and the definition with which it began. That judges its result. */
  record Check(Recurring monitor, MonitorDefinition definition) {}

  /** The monitors of all roles, from the definition that was followed last. */
  private List<MonitorDefinition> defined = List.of();

  /** Those of the role. While the resource is STARTED, each is either queued once or running. */
  private List<Recurring> current = List.of();

  /** The role. It changes when a promotion has succeeded, not when it begins. */
  private boolean promoted;

  /** When the resource got its role, or when a monitor ended after that. */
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

  /** The resource has got a role. Replaces all its monitors, and returns the new ones. */
  List<Recurring> restart(List<MonitorDefinition> monitors, boolean isPromoted, Moment now) {
    current = List.of();
    promoted = isPromoted;
    checkedNanos = now.nanos();
    return follow(monitors);
  }

  /** Other monitors are in force. Returns those that are new. */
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

  /** A monitor has ended. */
  void checked(Moment now) {
    checkedNanos = now.nanos();
  }
}
