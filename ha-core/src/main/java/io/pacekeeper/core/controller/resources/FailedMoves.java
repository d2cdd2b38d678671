package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides for how long the shards (numbered parts) of a service avoid this node after their starts
 * have failed here. The time is kept for the whole service, because as soon as the node forgets the
 * failure of one shard, load balancing may send another. For example, if a shard fails to start
 * within 20 minutes after such a failure was forgotten, the node is avoided for 20 minutes. If that
 * happens again, the node is avoided for an hour.
 */
final class FailedMoves {
  /**
   * For how long the parts (shards) of a service avoid this node, indexed by how many times in a
   * row a start has failed here soon after the previous failed start was forgotten.
   */
  private static final List<Duration> AVOIDANCE_TIMES =
      List.of(Duration.ZERO, Duration.ofMinutes(20), Duration.ofHours(1));

  /**
   * A start that fails within this time after an earlier failed start was forgotten makes the
   * service avoid this node for longer. The time exceeds the pause of load balancing during a
   * deployment, in which no start would be tried.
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
