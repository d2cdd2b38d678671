package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;

/** The documents of a model with promises, whose times are ticks. */
final class PromiseTerms {
  /** In nanoseconds. With 11 of them, a limit and its 10% are whole ticks. */
  static final long TICK = 11;

  private PromiseTerms() {}

  static Duration ticks(int count) {
    return Duration.ofNanos(count * TICK);
  }

  /** Returns the time so many ticks before the present, which is always 0. */
  static long ago(int ticks) {
    return -ticks * TICK;
  }

  static int inTicks(long nanos) {
    return (int) (nanos / TICK);
  }

  /** Returns the limit for which a stranger waits so many ticks. */
  static Duration limitWaitedFor(int ticks) {
    return Duration.ofNanos(ticks * 10L);
  }

  /** Returns a lease whose node is named after its incarnation. */
  static Stored stored(LeaseDocument lease) {
    return new Stored(DocumentKey.lease(lease.incarnation()), 1, 1, 0, 1, lease, null);
  }
}
