package io.pacekeeper.simulator.neighbour;

import com.google.common.base.Joiner;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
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
    String id,
    Kind kind,
    int shards,
    int memory,
    int start,
    int stop,
    @Nullable Service needs,
    Ties ties) {

  /**
   * What else decides its place.
   *
   * @param with what it has to run beside
   * @param position its place in the only group, from 1; 0 for none
   * @param oneWay whether it may go on without what it starts after
   * @param prefers the node that it prefers; empty for none
   */
  record Ties(@Nullable Service with, int position, boolean oneWay, int priority, String prefers) {
    static final Ties NONE = new Ties(null, 0, false, 0, "");
  }

  Service(
      String id, Kind kind, int shards, int memory, int start, int stop, @Nullable Service needs) {
    this(id, kind, shards, memory, start, stop, needs, Ties.NONE);
  }

  /** Returns what it stops with. */
  @Nullable Service boundTo() {
    return ties.oneWay ? null : needs;
  }

  /** Returns the first of the services that have to be on one node. */
  Service leader() {
    return ties.with == null ? this : ties.with.leader();
  }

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
    Service first = boundTo();
    return first != null && (first.equals(other) || first.dependsOn(other));
  }

  /** Every other release leaves no time for slow stops. */
  ResourceDefinition definition(int release) {
    Resource.Builder builder =
        Resource.whileOpen(id, activation -> () -> {}, opened -> true)
            .stop(Duration.ofSeconds(release % 2 == 1 ? stop + 20 : 20), OnFail.FENCE)
            .monitor(Duration.ofSeconds(interval()), Duration.ofSeconds(MONITOR_TIMEOUT));
    if (memory > 0) {
      builder.utilization(MEMORY, memory);
    }
    if (ties.position > 0) {
      builder.group("books", ties.position);
    } else if (ties.with != null) {
      builder.colocate(ties.with.id, Score.INFINITY);
    }
    if (needs != null && ties.position <= 1) {
      builder.after(needs.id, OrderKind.MANDATORY, !ties.oneWay, Role.STARTED);
    }
    if (!ties.prefers.isEmpty()) {
      builder.prefers(ties.prefers, 1000);
    }
    builder.priority(ties.priority);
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
            Joiner.on("")
                .skipNulls()
                .join(
                    needs == null
                        ? null
                        : (ties.oneWay ? ", one way after " : ", after ") + needs.id,
                    ties.with == null ? null : ", with " + ties.with.id,
                    ties.position == 0 ? null : ", member " + ties.position,
                    ties.priority == 0 ? null : ", priority " + ties.priority,
                    ties.prefers.isEmpty() ? null : ", prefers " + ties.prefers));
  }
}
