package io.pacekeeper.core.controller.resources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashMap;
import java.util.Map;

/**
 * The monitors that this node has given up, and that have not returned. Each holds a thread, also
 * after the node has joined again.
 *
 * <p>See {@code docs/decisions/0085-hung-monitors.md}.
 */
final class HungMonitors {
  /** How many monitors of one instance may hang. With the defaults, that takes over 20 minutes. */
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

  /** Any operation has returned. */
  void returned(long operation) {
    String instance = instanceByOperation.remove(operation);
    if (instance != null) {
      counts.remove(instance);
    }
  }
}
