package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides for how long the shards of a resource avoid this node after their starts have failed
 * here. When the node forgets the failure of one shard, the balancing sends another shard, so the
 * time grows for the whole resource. For example, if a shard fails to start within 20 minutes after
 * such a failure was forgotten, the node is avoided for 20 minutes, and after the next such relapse
 * for an hour.
 */
final class FailedMoves {
  /**
   * For how long shards avoid this node, indexed by the number of relapses in a row. A relapse is a
   * failed start soon after an earlier failed start was forgotten.
   */
  private static final List<Duration> AVOIDANCE_TIMES =
      List.of(Duration.ZERO, Duration.ofMinutes(20), Duration.ofHours(1));

  /**
   * A start that fails within this time after a failed start was forgotten is a relapse. The time
   * is longer than the pause of shard balancing during a deployment.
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
   * Resets the record of a resource's failed starts, because one of its shards has worked on this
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
