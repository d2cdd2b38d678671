package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import org.jspecify.annotations.Nullable;

/**
 * Without a fault and without a request, no node is fenced, loses its lease or halts. Revoking a
 * granted ticket is a request, because its resources may still run; revoking one in standby is not.
 */
public final class NobodyIsFencedWithoutCause implements Invariant {
  private boolean caused;

  @Override
  public void check(Happening happening, World world) {
    caused = caused || isCause(happening);
    if (!caused && isPunishment(happening)) {
      throw new InvariantViolation(
          NobodyIsFencedWithoutCause.class,
          "nothing has failed, and nobody has asked for this: " + happening.describe());
    }
  }

  private static boolean isCause(Happening happening) {
    return happening instanceof Happening.Fault
        || happening instanceof Happening.QuorumLost
        || (happening instanceof Happening.Written written
            && written.process() == null
            && written.changes().stream().anyMatch(change -> fences(change) || revokes(change)));
  }

  private static boolean isPunishment(Happening happening) {
    if (happening instanceof Happening.Told told) {
      return told.event() instanceof ClusterEvent.Halting;
    } else if (happening instanceof Happening.ProcessEnded ended) {
      return !ended.reason().startsWith("it has finished");
    }
    return happening instanceof Happening.Written written
        && written.changes().stream().anyMatch(NobodyIsFencedWithoutCause::fences);
  }

  private static boolean fences(DocumentChange change) {
    Stored after = change.after();
    if (after != null && after.document() instanceof LeaseDocument lease) {
      return lease.state() != LeaseDocument.State.HELD
          && lease.state() != LeaseDocument.State.RELEASED;
    }
    return after != null
        && after.document() instanceof FencingDocument fencing
        && fencing.request() != null;
  }

  private static boolean revokes(DocumentChange change) {
    ConfigDocument before = config(change.before());
    ConfigDocument after = config(change.after());
    return after.tickets().entrySet().stream()
        .anyMatch(ticket ->
            ticket.getValue() == TicketStatus.REVOKED
                && before.tickets().get(ticket.getKey()) == TicketStatus.GRANTED);
  }

  private static ConfigDocument config(@Nullable Stored stored) {
    return stored != null && stored.document() instanceof ConfigDocument config
        ? config
        : ConfigDocument.EMPTY;
  }
}
