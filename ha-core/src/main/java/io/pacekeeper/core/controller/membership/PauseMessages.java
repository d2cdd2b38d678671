package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reports pauses of this JVM, such as long garbage collections: as a warning, and as the reason why
 * the lease ended.
 */
final class PauseMessages {
  /**
   * A pause causes a warning only if it is longer than both this time and the interval between two
   * renewals of the lease. Without this minimum, a short lease would make ordinary garbage
   * collections cause warnings.
   */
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

  /** Records a pause that has just ended, and warns of a long one at most once a minute. */
  void paused(long nanos, Moment now) {
    lifecycle.pauses().add(now.nanos(), nanos);
    Long last = warnedNanos;
    // Do not warn before the node has a lease, because loading classes can look like a pause.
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
   * Returns a description of the JVM's recent pauses if they explain why the lease ends, or else
   * null. The pauses explain it if they took at least half of the time between the last extension
   * of the lease and the deadline for beginning to stop the services.
   */
  @Nullable String causeOfLeaseEnd() {
    long extended = lifecycle.untilNanos() - self.options.lease().length().toNanos();
    long paused = lifecycle.pauses().since(extended);
    return 2 * paused >= lifecycle.stopAtNanos() - extended ? describe(paused) : null;
  }

  private static String describe(long nanos) {
    // Avoid String.format, which would load locale data just when a renewal is overdue.
    long tenths = Math.round(nanos / 1e8);
    return "this JVM did not run for " + tenths / 10 + "." + tenths % 10 + " s";
  }
}
