package io.pacekeeper.core.controller.resources;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.WakeTimes;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The resources that this node's application has released (given up), so that other nodes take them
 * over. The node reports each release for a limited time, or until the resource has a newer
 * activation on this node. The node itself also releases a promoted role that keeps failing.
 *
 * <p>See {@code docs/decisions/0015-release.md}.
 */
final class GivenUpActivations {
  private final Duration lasts;
  private final SortedMap<String, Release> releases = new TreeMap<>();

  /**
   * The release of the activation with this fencing token. The node reports the release until
   * {@code untilNanos}.
   */
  private record Release(long token, long untilNanos) {}

  GivenUpActivations(Duration lasts) {
    this.lasts = lasts;
  }

  void add(String id, long token, Moment now) {
    add(id, token, lasts, now);
  }

  void add(String id, long token, Duration time, Moment now) {
    releases.put(id, new Release(token, now.nanos() + time.toNanos()));
  }

  /** Returns whether the application has given up the current activation of a resource. */
  boolean has(LocalResource service) {
    Release release = releases.get(service.id);
    return release != null && release.token() == service.token();
  }

  /**
   * Returns the fencing tokens of the activations that were given up, by instance, for the node's
   * report.
   */
  SortedMap<String, Long> tokens() {
    ImmutableSortedMap.Builder<String, Long> tokens = ImmutableSortedMap.naturalOrder();
    releases.forEach((id, release) -> tokens.put(id, release.token()));
    return tokens.build();
  }

  /** Forgets that a resource was given up. Returns whether the resource had been given up. */
  boolean forget(String id) {
    return releases.remove(id) != null;
  }

  /**
   * Forgets each given-up resource whose time is over, or that has a newer activation on this node.
   * Returns whether any resource was forgotten.
   */
  boolean advance(Map<String, LocalResource> services, Moment now) {
    return releases
        .entrySet()
        .removeIf(
            entry ->
                now.nanos() - entry.getValue().untilNanos() >= 0
                    || isBack(services.get(entry.getKey()), entry.getValue()));
  }

  private static boolean isBack(@Nullable LocalResource service, Release release) {
    // For an instance that has been promoted, only a newer promotion counts. A restart alone does
    // not bring back the promoted role that was given up.
    return service != null
        && (service.promotion.token() == 0 ? service.token() : service.promotion.token())
            > release.token();
  }

  long wakeAtNanos() {
    long wake = Long.MAX_VALUE;
    for (Release release : releases.values()) {
      wake = WakeTimes.earlier(wake, release.untilNanos());
    }
    return wake;
  }

  void clear() {
    releases.clear();
  }
}
