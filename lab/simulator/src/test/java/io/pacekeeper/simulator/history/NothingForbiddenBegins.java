package io.pacekeeper.simulator.history;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.core.controller.Effect.RunOperation;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Once a command has reported success, no operation that it forbids begins, until somebody takes it
 * back. A node may still stop its resources by itself: when it leaves or loses its lease.
 */
final class NothingForbiddenBegins implements Invariant {
  private final Set<Happening.Command> holding = new LinkedHashSet<>();

  /** The reasons that orders have given, by resource. */
  private final SetMultimap<String, String> ordered = HashMultimap.create();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.CommandSucceeded succeeded) {
      holding.add(succeeded.command());
    } else if (happening instanceof Happening.CommandUndone undone) {
      holding.remove(undone.command());
    } else if (happening instanceof Happening.Written written) {
      written.changes().stream().map(DocumentChange::after).forEach(this::noteOrders);
    } else if (happening instanceof Happening.Called called) {
      RunOperation operation = called.operation();
      for (Happening.Command command : holding) {
        if (command.nodes().contains(world.nodeOf(called.process()))
            && command.resources().contains(InstanceName.resource(operation.resource()))
            && command.operations().contains(operation.operation())
            && isByTheCluster(operation)
            && !world.wasLiedAbout(world.incarnationOf(called.process()))) {
          throw new InvariantViolation(
              NothingForbiddenBegins.class,
              called.describe() + " after the success of " + command.text());
        }
      }
    }
  }

  private void noteOrders(@Nullable Stored stored) {
    if (stored != null && stored.document() instanceof OrdersDocument orders) {
      orders.actions().forEach(action -> ordered.put(action.resource(), action.reason()));
    }
  }

  private boolean isByTheCluster(RunOperation operation) {
    return switch (operation.operation()) {
      case START, PROMOTE -> true;
      case MONITOR -> operation.reason().equals("recurring");
      // A node that leaves by its plan gives the same reason as the DC.
      case STOP, DEMOTE ->
          ordered.containsEntry(operation.resource(), operation.reason())
              && !operation.reason().endsWith(" is leaving");
    };
  }
}
