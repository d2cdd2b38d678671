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
 * The resources that this node has given up ("released"), so that other nodes take them over.
 * Usually the application asks for that. The node also gives up the primary role of a resource that
 * keeps failing as primary. The node reports each release to the cluster until the release expires,
 * or until the resource has started on this node again.
 *
 * <p>See {@code docs/decisions/0015-release.md}.
 */
final class GivenUpActivations {
  private final Duration lasts;
  private final SortedMap<String, Release> releases = new TreeMap<>();

  /**
   * The record that this node has given a resource up to other nodes.
   *
   * @param token the fencing token that the resource had then; a later start gets a higher token
   * @param untilNanos when the node stops reporting to the cluster that it has given the resource
   *     up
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

  /**
   * Returns whether the application has given up the current run of a resource, so that another
   * node takes the resource over.
   */
  boolean has(LocalResource service) {
    Release release = releases.get(service.id);
    return release != null && release.token() == service.token();
  }

  /**
   * Returns what this node tells the cluster that it has given up: the id of each resource, with
   * the number (fencing token) that identifies the run that was given up.
   */
  SortedMap<String, Long> tokens() {
    ImmutableSortedMap.Builder<String, Long> tokens = ImmutableSortedMap.naturalOrder();
    releases.forEach((id, release) -> tokens.put(id, release.token()));
    return tokens.build();
  }

  /** Forgets that this node has given a resource up to other nodes. Returns whether it had. */
  boolean forget(String id) {
    return releases.remove(id) != null;
  }

  /**
   * Forgets each resource that this node gave up long enough ago, or has started again since.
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
    // The resource is back on this node once it has a higher fencing token than when it was given
    // up. If it has been the primary here, compare the token of its last promotion to primary,
    // because a mere restart does not make it the primary again.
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
