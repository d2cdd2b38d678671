package io.pacekeeper.simulator.neighbour;

import java.util.HashMap;
import java.util.Map;

/**
 * What a service, a shard or the instance of a clone on one node really does. Times are seconds.
 */
final class Instance {
  enum State {
    DOWN,
    STARTING,
    RUNNING,
    FAILED,
    STOPPING
  }

  static final double NEVER = Double.NEGATIVE_INFINITY;

  final Service service;
  final String name;

  /** When its start has failed on each node. */
  final Map<String, Double> failedStarts = new HashMap<>();

  State state = State.DOWN;

  /** Where it is, or was last. */
  String node;

  long token;
  double downSince;
  double checkedAt;
  boolean inMonitor;
  double monitorEndedAt = NEVER;

  /** When its last start has failed; never if that has succeeded. */
  double failedAt = NEVER;

  /** Whether anything has happened to this activation that is a reason to stop it. */
  boolean mayStop;

  boolean toldToStop;

  /** Whether it has left its node for balance, and its next start has not ended. */
  boolean balancing;

  /** For how long it has waited without a reason since its last operation. */
  int idle;

  /** The same for the time in which others had the places. */
  int queued;

  /** The same for the time that an exception covers. */
  int excused;

  /** Whether its last stop had a timeout of over a minute. */
  boolean stopsSlowly;

  Instance(Service service, String name, String node) {
    this.service = service;
    this.name = name;
    this.node = node;
  }

  boolean isActive() {
    return state != State.DOWN;
  }

  boolean isOn(String other) {
    return isActive() && node.equals(other);
  }

  boolean isChanging() {
    return state == State.STARTING || state == State.STOPPING;
  }

  boolean goesOn() {
    return state == State.RUNNING && !mayStop;
  }

  boolean isRetried() {
    return failedAt > NEVER;
  }

  void become(State next, double now) {
    if (state == State.RUNNING) {
      downSince = now;
    }
    state = next;
    checkedAt = now;
    inMonitor = false;
    idle = 0;
    queued = 0;
    excused = 0;
    if (next == State.DOWN) {
      mayStop = false;
      toldToStop = false;
    }
  }

  @Override
  public String toString() {
    return name + " (" + state + ", " + node + ")";
  }
}
