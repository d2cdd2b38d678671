package io.pacekeeper.core.document;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last failure of a resource on a node.
 *
 * @param operation the operation that failed
 * @param onFail the failure policy that was defined when the operation failed
 * @param timedOut whether the operation timed out, so that its effect is unknown
 * @param reason the error message
 * @param at when the operation failed, by the node's wall clock
 * @param retry when the node accepts the resource again after a failed start, or after a failure
 *     that counts as a failed start; null if the node does not retry, or if the failure does not
 *     ban the resource
 */
public record Failure(
    Operation operation,
    OnFail onFail,
    boolean timedOut,
    String reason,
    Instant at,
    @Nullable Retry retry) {

  /**
   * A Java service that fails this many times on one node is banned from that node. A single failed
   * start has the same effect.
   */
  public static final int LIMIT = 3;

  /** For how long a service has to work before its start counts as a success. */
  public static final Duration LASTING = Duration.ofMinutes(1);

  /**
   * The next attempt after a failed start. The attempt takes place only if no other node can run
   * the service.
   *
   * @param at when the delay before the attempt ends, by the node's wall clock; only for people
   * @param due whether the delay has ended, by the node's monotonic clock
   * @param spent whether the service was banned here at least twice in a row, the last time within
   *     the hour. An attempt here is then not worth stopping a healthy service
   * @param afterDeath whether the ban is that of a {@link CrashedStart}. No node reports such a
   *     ban, so this is not stored
   */
  public record Retry(Instant at, boolean due, boolean spent, boolean afterDeath) {}

  /** Creates a failure without a next attempt. */
  public Failure(Operation operation, OnFail onFail, boolean timedOut, String reason, Instant at) {
    this(operation, onFail, timedOut, reason, at, null);
  }

  /** Returns a copy of this failure with the given retry; null means no retry. */
  public Failure withRetry(@Nullable Retry next) {
    return new Failure(operation, onFail, timedOut, reason, at, next);
  }

  /**
   * Returns whether the service may be retried on this node without a delay, because it had worked
   * for at least a minute ({@link #LASTING}) before this failure.
   */
  public boolean isRetriedAtOnce() {
    return retry != null && retry.due() && retry.at().equals(at);
  }

  /**
   * Returns whether taking the primary role from the resource (a demotion) is enough to recover
   * from this failure, without a stop.
   */
  public boolean isMendedByDemotion() {
    return onFail == OnFail.DEMOTE && operation != Operation.DEMOTE;
  }
}
