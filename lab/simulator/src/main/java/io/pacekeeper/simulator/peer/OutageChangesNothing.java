package io.pacekeeper.simulator.peer;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import org.jspecify.annotations.Nullable;

/** While only the store fails, and afterwards, nothing but monitors is called and nobody ends. */
final class OutageChangesNothing implements Invariant {
  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.ProcessEnded
        || happening instanceof Happening.DeviceCalled
        || (happening instanceof Happening.OperationBegan began
            && began.operation() != Operation.MONITOR)
        || (happening instanceof Happening.Written written
            && written.changes().stream().anyMatch(change -> isEndedLease(change.after())))) {
      throw new InvariantViolation(OutageChangesNothing.class, happening.describe());
    }
  }

  private static boolean isEndedLease(@Nullable Stored stored) {
    return stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() != LeaseDocument.State.HELD;
  }
}
