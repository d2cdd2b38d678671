package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.ToolApi;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says in the checkpoints of a job that its run may outlive the lease of its node. Nobody takes
 * them over before that run is known to be over.
 *
 * @param length how long the run may go on after the lease has ended, by the clock of its node
 */
@ToolApi
public record Grace(String node, String incarnation, Duration length) {
  public Grace {
    length = Durations.atMostTenYears(length);
  }

  /** Returns how long an observer waits, once it knows that the lease is over. */
  public Duration waitAfterLease() {
    return JobRecord.withMargin(length);
  }

  /** Returns whether the node's documents prove that the incarnation runs nothing any more. */
  public boolean isProvedOver(Function<DocumentKey, @Nullable Stored> read) {
    Stored lease = read.apply(DocumentKey.lease(node));
    if (lease != null
        && lease.document() instanceof LeaseDocument own
        && own.incarnation().equals(incarnation)
        && (own.state() == LeaseDocument.State.RELEASED
            || own.state() == LeaseDocument.State.DEAD)) {
      return true;
    }
    Stored fencing = read.apply(DocumentKey.fencing(node));
    return fencing != null
        && fencing.document() instanceof FencingDocument known
        && known.confirmations().stream()
            .anyMatch(one ->
                one.incarnation().equals(incarnation)
                    && one.means() != FencingDocument.Means.LEASE);
  }

  /** Returns what a wait for this grace says of its cause and its remedy. */
  public Problem problem() {
    return Problem.of(
        "its run on %s may go on for up to %s without a lease"
            .formatted(node, Durations.format(waitAfterLease().truncatedTo(ChronoUnit.SECONDS))),
        "if the JVM that began that run is dead, even if a new one is online as %s, run pk fence confirm %1$s --force"
            .formatted(node));
  }
}
