package io.pacekeeper.testkit.life;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.testkit.invariant.Happening;
import io.pacekeeper.testkit.invariant.Invariant;
import io.pacekeeper.testkit.invariant.World;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the services saw: which of their methods were called, where and when. */
final class Witness implements Invariant {
  /** An instance whose start has succeeded, and whose stop has not begun. */
  static final class Running {
    final String name;
    final String node;
    boolean promoted;

    /** The time between its last two monitors, or 0 until there were two. */
    long monitorGapNanos;

    private long monitoredNanos;

    Running(String name, String node) {
      this.name = name;
      this.node = node;
    }

    String id() {
      return InstanceName.resource(name);
    }

    @Override
    public String toString() {
      return name + " on " + node;
    }
  }

  private final Map<String, Running> running = new TreeMap<>();
  private final Set<String> joined = new HashSet<>();
  private long changedNanos;

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.OperationBegan began) {
      began(began, world);
    } else if (happening instanceof Happening.OperationEnded ended && ended.failure() == null) {
      succeeded(ended, world.nodeOf(ended.process()));
    } else if (happening instanceof Happening.ProcessEnded ended) {
      String node = world.nodeOf(ended.process());
      running.values().removeIf(one -> one.node.equals(node));
      joined.remove(node);
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.Joined) {
      joined.add(world.nodeOf(told.process()));
    }
  }

  private void began(Happening.OperationBegan began, World world) {
    String key = began.resource() + " " + world.nodeOf(began.process());
    Running one = running.get(key);
    if (began.operation() != Operation.MONITOR) {
      changedNanos = world.nanos();
    }
    if (began.operation() == Operation.STOP) {
      running.remove(key);
    } else if (one != null && began.operation() == Operation.DEMOTE) {
      one.promoted = false;
    } else if (one != null && began.operation() == Operation.MONITOR) {
      one.monitorGapNanos = one.monitoredNanos == 0 ? 0 : world.nanos() - one.monitoredNanos;
      one.monitoredNanos = world.nanos();
    }
  }

  private void succeeded(Happening.OperationEnded ended, String node) {
    String key = ended.resource() + " " + node;
    Running one = running.get(key);
    if (ended.operation() == Operation.START) {
      running.put(key, new Running(ended.resource(), node));
    } else if (one != null && ended.operation() == Operation.PROMOTE) {
      one.promoted = true;
    }
  }

  List<Running> running() {
    return List.copyOf(running.values());
  }

  List<Running> running(String id) {
    return running.values().stream().filter(one -> one.id().equals(id)).toList();
  }

  /** Returns whether the process of a node has told its application that it has joined. */
  boolean hasJoined(String node) {
    return joined.contains(node);
  }

  /** Returns when something was last started, stopped, promoted or demoted. */
  long changedNanos() {
    return changedNanos;
  }
}
