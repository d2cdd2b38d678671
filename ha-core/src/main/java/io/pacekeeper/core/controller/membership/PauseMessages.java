package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Says that this JVM did not run: in a warning, and as the reason for the end of its lease. */
final class PauseMessages {
  /** With a short lease, ordinary garbage collections outlast a renewal interval. */
  private static final long HARMLESS_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long WARN_EVERY_NANOS = Duration.ofMinutes(1).toNanos();

  private final NodeIdentity self;
  private final Outbox out;
  private final NodeLifecycle lifecycle;
  private @Nullable Long warnedNanos;

  PauseMessages(NodeIdentity self, Outbox out, NodeLifecycle lifecycle) {
    this.self = self;
    this.out = out;
    this.lifecycle = lifecycle;
  }

  /** Takes in a pause that has just ended. */
  void paused(long nanos, Moment now) {
    lifecycle.pauses().add(now.nanos(), nanos);
    Long last = warnedNanos;
    // Before the first lease, the delay may be the loading of the node's own classes.
    if (lifecycle.lease() != null
        && nanos > Math.max(HARMLESS_NANOS, self.options.lease().renewEvery().toNanos())
        && (last == null || now.nanos() - last >= WARN_EVERY_NANOS)) {
      warnedNanos = now.nanos();
      out.publish(
          new ClusterEvent.Warned(
              self.node(),
              describe(nanos)
                  + ": look for a long garbage collection, a heap dump, swapping or a lack of CPU",
              Warning.Kind.THREADS));
    }
  }

  /**
   * Describes the pauses if they have taken at least half of the time that the node had to extend
   * its right, and else returns null.
   */
  @Nullable String causeOfLeaseEnd() {
    long extended = lifecycle.untilNanos() - self.options.lease().length().toNanos();
    long paused = lifecycle.pauses().since(extended);
    return 2 * paused >= lifecycle.stopAtNanos() - extended ? describe(paused) : null;
  }

  private static String describe(long nanos) {
    // String.format would load the data of a locale, just when a renewal is overdue.
    long tenths = Math.round(nanos / 1e8);
    return "this JVM did not run for " + tenths / 10 + "." + tenths % 10 + " s";
  }
}
