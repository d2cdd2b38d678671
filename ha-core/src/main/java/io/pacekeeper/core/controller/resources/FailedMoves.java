package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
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
 */
final class FailedMoves {
  /**
   * For how long a sharded service prefers other nodes after one of its shards has failed to start
   * here: no extra time at first, then 20 minutes, then an hour. The service moves on to the next
   * entry each time that a start fails within {@link #RELAPSE_WINDOW} after the previous failure
   * has expired.
   */
  private static final List<Duration> AVOIDANCE_TIMES =
      List.of(Duration.ZERO, Duration.ofMinutes(20), Duration.ofHours(1));

  /**
   * If a start fails within this time after the previous failure has expired, the failure counts as
   * a repeat, and the service stays away from this node for longer. The time must exceed 15
   * minutes: a deployment can pause load balancing, and so put off the next start here, for that
   * long.
   */
  private static final Duration RELAPSE_WINDOW = Duration.ofMinutes(20);

  private final Map<String, Long> forgottenNanos = new HashMap<>();
  private final Map<String, Integer> relapses = new HashMap<>();

  void forgotten(String resource, Moment now) {
    forgottenNanos.put(resource, now.nanos());
  }

  void failed(String resource, Moment now) {
    Long forgotten = forgottenNanos.remove(resource);
    if (forgotten != null && now.nanos() - forgotten < RELAPSE_WINDOW.toNanos()) {
      relapses.merge(
          resource, 1, (before, one) -> Math.min(before + one, AVOIDANCE_TIMES.size() - 1));
    } else if (forgotten != null) {
      relapses.remove(resource);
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
    return AVOIDANCE_TIMES.get(relapses.getOrDefault(resource, 0));
  }

  void clear() {
    forgottenNanos.clear();
    relapses.clear();
  }
}
