package io.pacekeeper.micrometer;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.status.InstanceCount;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What a node knows, asked once for all gauges of a scrape. */
final class RecentStatus {
  private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

  private final HaNode node;
  private final LongSupplier nanoTime;
  private volatile @Nullable Taken taken;
  private volatile @Nullable Counted counted;

  private record Taken(LocalStatus status, long atNanos) {}

  /** The health of the cluster, and of each resource the count for its highest role. */
  private record Counted(
      @Nullable Health health, Map<String, InstanceCount> counts, long atNanos) {}

  RecentStatus(HaNode node, LongSupplier nanoTime) {
    this.node = node;
    this.nanoTime = nanoTime;
  }

  /** Returns the status of at most 100 ms ago. */
  LocalStatus get() {
    Taken last = taken;
    if (last == null || nanoTime.getAsLong() - last.atNanos() > FRESH_NANOS) {
      // Take the timestamp after the read. Otherwise a slow read would already be stale, and every
      // gauge would repeat it.
      last = new Taken(node.localStatus(), nanoTime.getAsLong());
      taken = last;
    }
    return last.status();
  }

  /** Returns the health of the cluster, or null if the node does not know it. */
  @Nullable Health health() {
    return counted().health();
  }

  /** Returns the count of a resource, or null if the node does not know it. */
  @Nullable InstanceCount count(String resource) {
    return counted().counts().get(resource);
  }

  private Counted counted() {
    Counted last = counted;
    if (last == null || nanoTime.getAsLong() - last.atNanos() > FRESH_NANOS) {
      ClusterStatus cluster = node.recentStatus().orElse(null);
      Map<String, InstanceCount> counts = new HashMap<>();
      if (cluster != null) {
        for (InstanceCount count : cluster.instances()) {
          counts.merge(count.resource(), count, (one, other) -> one.promoted() ? one : other);
        }
      }
      last = new Counted(cluster == null ? null : cluster.health(), counts, nanoTime.getAsLong());
      counted = last;
    }
    return last;
  }
}
