package io.pacekeeper.simulator.neighbour;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A resource as the judge knows it. All times are seconds.
 *
 * @param start how long its start takes
 * @param stop how long its stop takes, if the timeout allows
 * @param needs what it starts after
 */
record Service(
    String id, Kind kind, int shards, int memory, int start, int stop, @Nullable Service needs) {
  enum Kind {
    SINGLE,
    JOB,
    CLONE,
    SHARDS
  }

  static final String MEMORY = "memory";
  static final int MONITOR_TIMEOUT = 5;

  boolean isSingle() {
    return kind == Kind.SINGLE || kind == Kind.JOB;
  }

  boolean isClone() {
    return kind == Kind.CLONE;
  }

  boolean isSharded() {
    return kind == Kind.SHARDS;
  }

  int interval() {
    return isSharded() ? 30 : 10;
  }

  boolean dependsOn(Service other) {
    return needs != null && (needs.equals(other) || needs.dependsOn(other));
  }

  /** Every other release leaves no time for slow stops. */
  ResourceDefinition definition(int release) {
    Resource.Builder builder =
        Resource.whileOpen(id, activation -> () -> {})
            .stop(Duration.ofSeconds(release % 2 == 1 ? stop + 20 : 20), OnFail.FENCE)
            .monitor(Duration.ofSeconds(interval()), Duration.ofSeconds(MONITOR_TIMEOUT));
    if (memory > 0) {
      builder.utilization(MEMORY, memory);
    }
    if (needs != null) {
      builder.after(needs.id);
    }
    return (switch (kind) {
          case SINGLE -> builder;
          case JOB -> builder.job();
          case CLONE -> builder.cloned(clone -> clone.interleave(true));
          case SHARDS -> builder.shards(shards);
        })
        .build()
        .definition();
  }

  @Override
  public String toString() {
    return "%s: %s%s, memory %s, start %s s, stop %s s%s"
        .formatted(
            id,
            isSharded() ? shards + " " : "",
            kind,
            memory,
            start,
            stop,
            needs == null ? "" : ", after " + needs.id);
  }
}
