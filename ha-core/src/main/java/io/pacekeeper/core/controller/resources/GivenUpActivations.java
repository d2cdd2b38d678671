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
 */
final class GivenUpActivations {
  private final Duration lasts;
  private final SortedMap<String, Release> releases = new TreeMap<>();

  /**
   * This node's request that another node take over a resource.
   *
   * @param token the resource's fencing token at the time of the request; a later start gets a
   *     higher token
   * @param untilNanos when the request expires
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
   * Returns the resources that this node asks other nodes to take over. Each resource id maps to
   * the fencing token that the resource had at the time of the request.
   */
  SortedMap<String, Long> tokens() {
    ImmutableSortedMap.Builder<String, Long> tokens = ImmutableSortedMap.naturalOrder();
    releases.forEach((id, release) -> tokens.put(id, release.token()));
    return tokens.build();
  }

  /**
   * Withdraws this node's request that another node take over a resource. Returns whether there was
   * such a request.
   */
  boolean forget(String id) {
    return releases.remove(id) != null;
  }

  /**
   * Drops this node's outdated requests that other nodes take over its resources. A request is
   * outdated once it has expired, or the resource has started here again. Returns whether any
   * request was dropped.
   */
  boolean advance(Map<String, LocalResource> services, Moment now) {
    return releases
        .entrySet()
        .removeIf(entry ->
            now.nanos() - entry.getValue().untilNanos() >= 0
                || isBack(services.get(entry.getKey()), entry.getValue()));
  }

  private static boolean isBack(@Nullable LocalResource service, Release release) {
    // Each start and each promotion gets a higher fencing token. So a higher token shows that the
    // resource has returned since this node asked to hand it over. For a resource that has been
    // primary here, only a new promotion counts as a return.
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
