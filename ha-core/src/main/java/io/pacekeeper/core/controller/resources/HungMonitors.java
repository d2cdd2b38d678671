package io.pacekeeper.core.controller.resources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the health checks (monitors) that this node has abandoned and that have not returned. Each
 * still holds a thread, even after the node has rejoined the cluster.
 *
 * <p>The limit on hung checks applies to each instance and not to the whole node. Otherwise one
 * locked table could hang the checks of 64 shards, and exceed the limit at once.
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
