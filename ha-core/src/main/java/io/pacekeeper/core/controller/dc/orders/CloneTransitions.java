package io.pacekeeper.core.controller.dc.orders;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.CloneTransition;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new decision continues a clone's current transition, or begins a new one. A
 * transition is the list of starts, stops, promotions and demotions that the clone's agents are
 * told about. Agents expect that list to stay the same until the end, as in Pacemaker, whereas the
 * DC decides again after each step.
 *
 * <p>See {@code docs/design/agents.md#the-transition-of-a-clone}.
 */
final class CloneTransitions {
  private CloneTransitions() {}

  /**
   * Returns the transition of a clone, or null if there is none.
   *
   * @param known that of the newest orders, which an earlier DC may have written
   * @param view what is active and planned now
   * @param underWay the starts and promotions that have begun
   * @param lost the stops that a fencing will imply
   */
  static @Nullable CloneTransition next(
      @Nullable CloneTransition known, CloneView view, Set<Planned> underWay, List<Planned> lost) {
    List<Planned> coming = new ArrayList<>(view.remaining().steps());
    coming.addAll(lost);
    CloneTransition fresh =
        view.planned().isEmpty() ? null : new CloneTransition(view.active(), coming);
    if (known == null || lost.containsAll(known.open(view.active()))) {
      return fresh;
    }
    if (fresh == null) {
      return known;
    }
    List<Planned> done = known.done(view.active());
    if (!Collections.disjoint(done, coming)) {
      return fresh;
    }
    List<Planned> open = known.open(view.active());
    // A decision leaves out a promotion that waits for a start.
    boolean waits = !underWay.isEmpty() && fresh.stepsOf(Operation.PROMOTE).isEmpty();
    List<Planned> steps = new ArrayList<>(done);
    steps.addAll(coming);
    open.stream()
        .filter(step -> underWay.contains(step) || (waits && step.operation() == Operation.PROMOTE))
        .forEach(steps::add);
    CloneTransition continued = new CloneTransition(known.active(), steps);
    return continued.equals(known) || isSameChangeOfRoles(known, continued, view)
        ? continued
        : fresh;
  }

  /** A third instance that starts or stops must not make a switchover look like a failover. */
  private static boolean isSameChangeOfRoles(
      CloneTransition known, CloneTransition continued, CloneView view) {
    List<Planned> promotions = known.stepsOf(Operation.PROMOTE);
    return !promotions.isEmpty()
        && known.open(view.active()).containsAll(promotions)
        && promotions.equals(continued.stepsOf(Operation.PROMOTE))
        && known.stepsOf(Operation.DEMOTE).equals(continued.stepsOf(Operation.DEMOTE))
        // Without an instance that has run all the while, the known one could be from long ago.
        && !Collections.disjoint(known.active(), view.active());
  }
}
