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
 * The resources that the application of this node has given up, so that other nodes get a turn. The
 * node remembers that for a while, or until the resource is back. The node itself gives up a
 * promoted role that keeps failing.
 *
 * <p>See {@code docs/decisions/0015-release.md}.
 */
final class GivenUpActivations {
  private final Duration lasts;
  private final SortedMap<String, Release> releases = new TreeMap<>();

  /** A release of the activation with this token. */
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

  /** Returns whether the current activation of a resource was released. */
  boolean has(LocalResource service) {
    Release release = releases.get(service.id);
    return release != null && release.token() == service.token();
  }

  /** Returns the tokens of the released activations, for the report. */
  SortedMap<String, Long> tokens() {
    ImmutableSortedMap.Builder<String, Long> tokens = ImmutableSortedMap.naturalOrder();
    releases.forEach((id, release) -> tokens.put(id, release.token()));
    return tokens.build();
  }

  /** Forgets a release. Returns whether there was one. */
  boolean forget(String id) {
    return releases.remove(id) != null;
  }

  /** Forgets the releases whose time is over, and those of resources that are back. */
  boolean advance(Map<String, LocalResource> services, Moment now) {
    return releases
        .entrySet()
        .removeIf(
            entry ->
                now.nanos() - entry.getValue().untilNanos() >= 0
                    || isBack(services.get(entry.getKey()), entry.getValue()));
  }

  private static boolean isBack(@Nullable LocalResource service, Release release) {
    // An instance that was promoted and is started again is not promoted yet.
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
