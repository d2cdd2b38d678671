package io.pacekeeper.simulator.life;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the services saw: which of their methods were called, where and when. */
final class ObservedCalls implements Invariant {
  /** An instance, from the success of its start until its stop begins or its JVM ends. */
  static final class Running {
    final String name;
    final String node;
    final long fromNanos;
    long untilNanos = Long.MAX_VALUE;

    /** When its JVM was stopped at a breakpoint. From then on it does not serve. */
    long frozenNanos = Long.MAX_VALUE;

    /** When a monitor first found that it does not serve, or when the running monitor times out. */
    long failedNanos = Long.MAX_VALUE;

    boolean promoted;

    /** The time between its last two monitors, or 0 until there were two. */
    long monitorGapNanos;

    private long monitoredNanos;

    Running(String name, String node, long fromNanos) {
      this.name = name;
      this.node = node;
      this.fromNanos = fromNanos;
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
  private final List<Running> all = new ArrayList<>();
  private final Set<String> joined = new HashSet<>();
  private long changedNanos;
  private long nanos;

  @Override
  public void check(Happening happening, World world) {
    nanos = world.nanos();
    if (happening instanceof Happening.OperationBegan began) {
      began(began, world);
    } else if (happening instanceof Happening.Called called) {
      called(called.operation(), world.nodeOf(called.process()));
    } else if (happening instanceof Happening.OperationEnded ended && ended.failure() == null) {
      succeeded(ended, world);
    } else if (happening instanceof Happening.OperationEnded ended) {
      Running one = running.get(ended.resource() + " " + world.nodeOf(ended.process()));
      if (one != null) {
        one.failedNanos = Math.min(one.failedNanos, nanos);
      }
    } else if (happening instanceof Happening.ProcessEnded ended) {
      String node = world.nodeOf(ended.process());
      List.copyOf(running.values()).stream()
          .filter(one -> one.node.equals(node))
          .forEach(one -> end(one, world));
      joined.remove(node);
    } else if (happening instanceof Happening.ProcessPaused paused) {
      String node = world.nodeOf(paused.process());
      running().stream()
          .filter(one -> one.node.equals(node))
          .forEach(one -> one.frozenNanos = nanos);
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.Joined) {
      joined.add(world.nodeOf(told.process()));
    }
  }

  private void called(Effect.RunOperation call, String node) {
    Running one = running.get(call.resource() + " " + node);
    if (one != null && call.operation() == Operation.MONITOR && call.callback() == null) {
      one.monitorGapNanos = one.monitoredNanos == 0 ? 0 : nanos - one.monitoredNanos;
      one.monitoredNanos = nanos;
      one.failedNanos = Math.min(one.failedNanos, nanos + call.timeout().toNanos());
    }
  }

  private void began(Happening.OperationBegan began, World world) {
    String key = began.resource() + " " + world.nodeOf(began.process());
    Running one = running.get(key);
    if (began.operation() != Operation.MONITOR) {
      changedNanos = world.nanos();
    }
    if (one != null && began.operation() == Operation.STOP) {
      end(one, world);
    } else if (one != null && began.operation() == Operation.DEMOTE) {
      one.promoted = false;
    }
  }

  private void end(Running one, World world) {
    one.untilNanos = world.nanos();
    running.remove(one.name + " " + one.node);
  }

  private void succeeded(Happening.OperationEnded ended, World world) {
    String node = world.nodeOf(ended.process());
    String key = ended.resource() + " " + node;
    Running one = running.get(key);
    if (ended.operation() == Operation.START) {
      Running started = new Running(ended.resource(), node, world.nanos());
      running.put(key, started);
      all.add(started);
    } else if (one != null && ended.operation() == Operation.PROMOTE) {
      one.promoted = true;
    } else if (one != null && ended.operation() == Operation.MONITOR && !hasFailed(one)) {
      one.failedNanos = Long.MAX_VALUE;
    }
  }

  /** Returns all that has ever run, in the order of the starts. */
  List<Running> all() {
    return List.copyOf(all);
  }

  boolean hasFailed(Running one) {
    return one.failedNanos <= nanos;
  }

  /** Returns the instances that run, without those that have failed and only await their stop. */
  List<Running> running() {
    return running.values().stream().filter(one -> !hasFailed(one)).toList();
  }

  List<Running> running(String id) {
    return running().stream().filter(one -> one.id().equals(id)).toList();
  }

  /** Returns for how long an instance has run without a monitor, when anything last happened. */
  long unmonitoredNanos(Running one) {
    return nanos - Math.max(one.fromNanos, one.monitoredNanos);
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
