package io.pacekeeper.simulator.release;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Effect.RunOperation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.World;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the code of the services saw: which of its methods were called, where and when. */
final class ObservedCalls implements Invariant {
  static final long NEVER = -1;

  /** An instance, from the first line of its start to the last of its stop. */
  static final class Instance {
    final String name;
    final String node;
    boolean promoted;

    /** When its last monitor returned. */
    long monitoredNanos = NEVER;

    /** The time between its last two monitors. */
    long pauseNanos = NEVER;

    private boolean inMonitor;

    Instance(String name, String node) {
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

  private final Map<String, Instance> active = new TreeMap<>();
  private final Set<String> joined = new HashSet<>();
  private long changedNanos;

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Called called) {
      began(called.operation(), world.nodeOf(called.process()), world.nanos());
    } else if (happening instanceof Happening.OperationEnded ended) {
      ended(ended, world.nodeOf(ended.process()), world.nanos());
    } else if (happening instanceof Happening.ProcessEnded ended) {
      String node = world.nodeOf(ended.process());
      active.values().removeIf(one -> one.node.equals(node));
      joined.remove(node);
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.Joined) {
      joined.add(world.nodeOf(told.process()));
    }
  }

  private void began(RunOperation call, String node, long nanos) {
    String key = call.resource() + " " + node;
    Instance one = active.get(key);
    if (call.operation() == Operation.START) {
      active.put(key, new Instance(call.resource(), node));
    }
    if (call.operation() != Operation.MONITOR || call.callback() != null) {
      changedNanos = nanos;
    } else if (one != null) {
      one.inMonitor = true;
      one.pauseNanos = one.monitoredNanos == NEVER ? NEVER : nanos - one.monitoredNanos;
    }
  }

  private void ended(Happening.OperationEnded ended, String node, long nanos) {
    String key = ended.resource() + " " + node;
    Instance one = active.get(key);
    if (one != null && one.inMonitor) {
      one.inMonitor = false;
      one.monitoredNanos = nanos;
      return;
    } else if (one == null || ended.failure() != null) {
      return;
    }
    changedNanos = nanos;
    switch (ended.operation()) {
      case STOP -> active.remove(key);
      case PROMOTE -> one.promoted = true;
      case DEMOTE -> one.promoted = false;
      default -> {}
    }
  }

  List<Instance> active() {
    return List.copyOf(active.values());
  }

  List<Instance> active(String id) {
    return active.values().stream().filter(one -> one.id().equals(id)).toList();
  }

  boolean hasJoined(String node) {
    return joined.contains(node);
  }

  /** Returns when a service was last called for anything but a monitor. */
  long changedNanos() {
    return changedNanos;
  }
}
