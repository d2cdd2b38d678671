package io.pacekeeper.core.lease;

import java.time.Duration;

/**
 * How long a run may outlive the lease, as its own node sees it. No successor can read a shorter
 * grace than this.
 */
public record HeldGrace(long nanos) {
  public static final HeldGrace NONE = new HeldGrace(0);

  /** That of a job which cannot begin a run. Nobody waits for it, and no guard sees its end. */
  public static final HeldGrace ENDLESS = new HeldGrace(Duration.ofDays(3650).toNanos());

  /** A write with this grace is about to be sent. It may take effect without an answer. */
  public HeldGrace sending(Duration grace) {
    return new HeldGrace(Math.min(nanos, grace.toNanos()));
  }

  /** That write was committed, so no earlier one can be any more. */
  public HeldGrace committed(Duration grace) {
    return new HeldGrace(grace.toNanos());
  }
}
