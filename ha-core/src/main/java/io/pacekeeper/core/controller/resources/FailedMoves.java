package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.Avoidance;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides for how long the shards (numbered parts) of a service stay away from this node after
 * failed starts. A failed start bans only that one shard, and the ban expires after five minutes.
 * Load balancing may then send another shard, which fails too. So this class counts for the whole
 * service.
 *
 * <p>If a start fails within 20 minutes after a ban has expired, the new ban is extended: other
 * nodes are preferred until 20 minutes after the failure. If that happens again, they are preferred
 * for an hour.
 *
 * <p>The node does the counting, so that the DC needs no state. The time is capped at an hour, so
 * that a repaired node does not stay empty for long. In return, a broken node interrupts one or two
 * batches of shards each hour.
 */
final class FailedMoves {
  /** The window exceeds the 15 minutes for which a deployment can put off the next start here. */
  private static final Avoidance OF_SHARDS =
      new Avoidance(
          Duration.ofMinutes(20), Duration.ZERO, Duration.ofMinutes(20), Duration.ofHours(1));

  private final Map<String, Long> forgottenNanos = new HashMap<>();
  private final Map<String, Integer> relapses = new HashMap<>();

  void forgotten(String resource, Moment now) {
    forgottenNanos.put(resource, now.nanos());
  }

  void failed(String resource, Moment now) {
    Long forgotten = forgottenNanos.remove(resource);
    if (forgotten != null) {
      relapses.put(
          resource,
          OF_SHARDS.relapses(relapses.getOrDefault(resource, 0), now.nanos() - forgotten));
    }
  }

  /**
   * Forgets the failed starts of a service, because one of its parts (shards) has worked on this
   * node for five minutes.
   */
  void reset(String resource) {
    forgottenNanos.remove(resource);
    relapses.remove(resource);
  }

  Duration avoidanceTime(String resource) {
    return OF_SHARDS.after(relapses.getOrDefault(resource, 0));
  }

  void clear() {
    forgottenNanos.clear();
    relapses.clear();
  }
}
