package io.pacekeeper.core.controller.resources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashMap;
import java.util.Map;

/**
 * The monitor calls that this node has stopped waiting for, and that have not returned. Each call
 * still holds a thread, even after the node has joined the cluster again.
 *
 * <p>See {@code docs/decisions/0085-hung-monitors.md}.
 */
final class HungMonitors {
  /**
   * How many monitor calls of one instance may hang at once. A further hung monitor counts as a
   * failed stop. With the default timeouts, reaching the limit takes over 20 minutes.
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
   * Called when any operation returns. If the operation was a hung monitor, the monitor no longer
   * counts towards the limit.
   */
  void returned(long operation) {
    String instance = instanceByOperation.remove(operation);
    if (instance != null) {
      counts.remove(instance);
    }
  }
}
