package io.pacekeeper.jobs;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The runs of one job that have outlived their activations and still hold a thread. Thread-safe.
 */
final class RunsLeftBehind {
  /** Several nodes in one JVM may share a job's resource. */
  private final Map<RunActivation, String> nodes = new ConcurrentHashMap<>();

  void add(RunActivation run, String node) {
    nodes.put(run, node);
  }

  /** Forgets a run that has ended, and returns whether it was left behind. */
  boolean remove(RunActivation run) {
    return nodes.remove(run) != null;
  }

  int countOn(String node) {
    return Collections.frequency(nodes.values(), node);
  }
}
