package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * For how long shards avoid this node after their starts have failed here. When the node forgets
 * such failures, balance sends it other shards, so the time has to grow for the whole resource.
 */
final class FailedMoves {
  /** By the number of times in a row that starts have failed again. */
  private static final List<Duration> AVOIDED =
      List.of(Duration.ZERO, Duration.ofMinutes(20), Duration.ofHours(1));

  /** Longer than a deployment holds balance back. */
  private static final Duration SOON = Duration.ofMinutes(20);

  private final Map<String, Long> forgottenNanos = new HashMap<>();
  private final Map<String, Integer> relapses = new HashMap<>();

  void forgotten(String resource, Moment now) {
    forgottenNanos.put(resource, now.nanos());
  }

  void failed(String resource, Moment now) {
    Long forgotten = forgottenNanos.remove(resource);
    if (forgotten != null && now.nanos() - forgotten < SOON.toNanos()) {
      relapses.merge(resource, 1, (before, one) -> Math.min(before + one, AVOIDED.size() - 1));
    } else if (forgotten != null) {
      relapses.remove(resource);
    }
  }

  /** A shard has worked on this node for five minutes. */
  void forgive(String resource) {
    forgottenNanos.remove(resource);
    relapses.remove(resource);
  }

  Duration avoided(String resource) {
    return AVOIDED.get(relapses.getOrDefault(resource, 0));
  }

  void clear() {
    forgottenNanos.clear();
    relapses.clear();
  }
}
