package io.pacekeeper.simulator.peer;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A start or a promotion needs a recent renewal in the store, whatever peers have promised. */
final class NothingStartsOnPromises implements Invariant {
  private final double drift;
  private final Map<String, Long> allowedUntil = new HashMap<>();

  NothingStartsOnPromises(double drift) {
    this.drift = drift;
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(change -> note(change.after(), world));
    } else if (happening instanceof Happening.OperationBegan began
        && (began.operation() == Operation.START || began.operation() == Operation.PROMOTE)
        && world.nanos() > allowedUntil.getOrDefault(began.process(), 0L)) {
      throw new InvariantViolation(NothingStartsOnPromises.class, began.describe());
    }
  }

  private void note(@Nullable Stored stored, World world) {
    if (stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.HELD) {
      LeaseOptions terms = LeaseOptions.ofLength(lease.length());
      long nanos = terms.length().minus(terms.stopBudget()).minus(terms.killBudget()).toNanos();
      allowedUntil.put(
          world.processOf(lease.incarnation()), world.nanos() + (long) (nanos / (1 - drift)));
    }
  }
}
