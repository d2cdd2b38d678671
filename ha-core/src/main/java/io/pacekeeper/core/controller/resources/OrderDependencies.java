package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells whether the actions that an order waits for are done, or can never be done. */
final class OrderDependencies {
  private final LocalResourceTable table;

  OrderDependencies(LocalResourceTable table) {
    this.table = table;
  }

  /** Returns whether everything that an action waits for is done. */
  boolean areMet(LocalResource service, OrderedAction action) {
    for (After after : action.after()) {
      if (!isDone(service, after)) {
        return false;
      }
    }
    return true;
  }

  private boolean isDone(LocalResource service, After after) {
    LocalResource other = table.services.get(after.resource());
    if (other != null && wasDone(other, after)) {
      return true;
    }
    if (other == null) {
      return after.operation() == Operation.STOP || after.operation() == Operation.DEMOTE;
    }
    boolean inactive = other.phase() == Phase.STOPPED && other.call() == null;
    // What is still to be stopped has not done the start that others wait for.
    boolean rests = other.phase() == Phase.STARTED && !other.isChanging() && !other.isToStop();
    return switch (after.operation()) {
      case START -> rests;
      case STOP -> inactive && (other == service || other.orders.stop() == null);
      case PROMOTE -> rests && other.isPromoted() && !other.isToEnd();
      case DEMOTE -> inactive || isDemoted(other, service);
      case MONITOR -> true;
    };
  }

  /**
   * Returns whether the same order has already stopped or demoted a resource, which may have been
   * started or promoted again since.
   */
  private boolean wasDone(LocalResource other, After after) {
    Long token = table.ordered.get(after);
    return token != null && other.orders.isDone(after.operation(), token);
  }

  /**
   * Returns whether a demotion is over. One that failed is over only for the stop that follows it.
   */
  private static boolean isDemoted(LocalResource other, LocalResource waiting) {
    boolean over = !other.isPromoted() || (other == waiting && other.hasFailedToDemote());
    return over && !other.isChanging() && other.orders.demote() == null;
  }

  /**
   * Drops actions that wait for one that has failed, was dropped, or is not ordered any more: they
   * would wait forever. The DC decides again.
   */
  void dropImpossible(List<LocalResource> attention) {
    boolean again = true;
    while (again) {
      again = false;
      for (LocalResource service : attention) {
        if (isImpossible(service.orders.start()) || isImpossible(service.orders.promote())) {
          service.orders.dropStop();
          service.orders.dropDemotion();
          service.orders.dropAll();
          table.markChanged();
          again = true;
        } else if (isImpossible(service.orders.stop())) {
          service.orders.dropStop();
          table.markChanged();
          again = true;
        } else if (isImpossible(service.orders.demote())) {
          service.orders.dropDemotion();
          table.markChanged();
          again = true;
        }
      }
    }
  }

  private boolean isImpossible(@Nullable OrderedAction action) {
    if (action != null) {
      for (After after : action.after()) {
        if (isImpossible(after)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isImpossible(After after) {
    LocalResource other = table.services.get(after.resource());
    return switch (after.operation()) {
      case START ->
          other == null
              || (other.orders.start() == null
                  && !other.isStarting()
                  && (other.phase() != Phase.STARTED
                      || other.isToStop()
                      || isGivenUp(other, after)));
      case PROMOTE ->
          other == null
              || (other.orders.promote() == null
                  && (other.phase() != Phase.STARTED || !other.isPromoted() || other.isToEnd()));
      case STOP ->
          other != null
              && (other.phase() == Phase.BLOCKED || (staysActive(other) && !wasDone(other, after)));
      case DEMOTE -> other != null && staysPromoted(other) && !wasDone(other, after);
      case MONITOR -> false;
    };
  }

  private static boolean staysActive(LocalResource service) {
    return service.isPossiblyActive() && !service.isToStop() && !service.isStopping();
  }

  /** An ordered stop does not count unless the demotion has failed: it may be waiting for it. */
  private static boolean staysPromoted(LocalResource service) {
    return service.isPromoted()
        && service.orders.demote() == null
        && service.orders.demoteReason() == null
        && service.orders.stopReason() == null
        && !service.isDemoting()
        && !service.isStopping()
        && !(service.orders.stop() != null && service.hasFailedToDemote());
  }

  /** Returns whether a start was dropped, so that what was to follow it must not begin. */
  private boolean isGivenUp(LocalResource other, After after) {
    Long token = table.ordered.get(after);
    return token != null && other.orders.isGivenUp(token);
  }
}
