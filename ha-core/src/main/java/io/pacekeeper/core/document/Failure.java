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
 * @param onFail the failure policy that was defined when it failed
 * @param timedOut whether it timed out, so that its effect is unknown
 * @param reason the error message
 * @param at when, by the node's wall clock
 * @param retry when the node takes the resource again after a failed start, or after a failure that
 *     counts as one; null if it does not by itself, or if the failure keeps nothing from it
 */
public record Failure(
    Operation operation,
    OnFail onFail,
    boolean timedOut,
    String reason,
    Instant at,
    @Nullable Retry retry) {

  /** Which failure of a Java service on a node counts as a failed start. */
  public static final int LIMIT = 3;

  /** For how long a service has to work before its start counts as a success. */
  public static final Duration LASTING = Duration.ofMinutes(1);

  /**
   * The next attempt of a failed start, which takes place only if no other node is left.
   *
   * @param at when the delay ends, by the node's wall clock; only for people
   * @param due whether it has ended, by the node's monotonic clock
   */
  public record Retry(Instant at, boolean due) {}

  /** Creates a failure without a next attempt. */
  public Failure(Operation operation, OnFail onFail, boolean timedOut, String reason, Instant at) {
    this(operation, onFail, timedOut, reason, at, null);
  }

  /** Returns the same with another next attempt. */
  public Failure withRetry(@Nullable Retry next) {
    return new Failure(operation, onFail, timedOut, reason, at, next);
  }

  /** Returns whether the next attempt needs no pause, because the service had worked. */
  public boolean isRetriedAtOnce() {
    return retry != null && retry.due() && retry.at().equals(at);
  }

  /** Returns whether the resource is healthy again once it is demoted. */
  public boolean isMendedByDemotion() {
    return onFail == OnFail.DEMOTE && operation != Operation.DEMOTE;
  }
}
