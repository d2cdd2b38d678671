package io.pacekeeper.core.controller.resources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashMap;
import java.util.Map;

/**
 * The health checks (monitors) that this node has stopped waiting for, and that have not returned.
 * They are counted because each still holds a thread, even after the node has rejoined the cluster.
 *
 * <p>The limit is per instance, because one locked table under 64 shards would reach a limit per
 * node at once. The pool of operation threads grows by one for each hung monitor. The node first
 * waits for the whole stop timeout, or an ordinary move could stop a service beside a monitor that
 * is merely slow. It waits briefly even when the lease is ending, so that a monitor that obeys its
 * interrupt does not overlap the stop.
 *
 * <p>When the lease is ending, that wait is a fiftieth of the stop budget, and giving up on the
 * monitor is no failure. Otherwise a hang counts as three failures, or as one if the retries are
 * off.
 *
 * <p>See {@code docs/design/failures.md#calls-that-do-not-return}.
 */
final class HungMonitors {
  /**
   * How many health checks of one resource instance may hang at once, each holding a thread. If yet
   * another check hangs, the node reacts as if the resource had failed to stop. With the default
   * timeouts, reaching the limit takes over 20 minutes.
   */
  static final int LIMIT = 20;

  private final Map<Long, String> instanceByOperation = new HashMap<>();
  private final Multiset<String> counts = HashMultiset.create();

  boolean hasRoomFor(String instance) {
    return counts.count(instance) < LIMIT;
  }

  void add(long operation, String instance) {
    instanceByOperation.put(operation, instance);
    counts.add(instance);
  }

  /**
   * Called when any operation returns. If the operation was a hung health check, it no longer
   * counts towards the limit of hung checks.
   */
  void returned(long operation) {
    String instance = instanceByOperation.remove(operation);
    if (instance != null) {
      counts.remove(instance);
    }
  }
}
