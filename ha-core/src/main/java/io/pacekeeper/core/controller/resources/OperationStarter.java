package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.controller.state.PromotionPolicies;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Starts the operations that are ordered or due, and interrupts those that take too long. A
 * promoted resource is always demoted before it is stopped.
 */
final class OperationStarter {
  private final LocalResourceTable table;
  private final FailureCounter failures;
  private final OperationResults results;
  private final Handovers handovers;
  private final Notifier notifier;

  OperationStarter(
      LocalResourceTable table,
      FailureCounter failures,
      OperationResults results,
      Handovers handovers,
      Notifier notifier) {
    this.table = table;
    this.failures = failures;
    this.results = results;
    this.handovers = handovers;
    this.notifier = notifier;
  }

  void advance(Moment now, Conditions given) {
    List<LocalResource> attention = table.needingAttention();
    attention.forEach(service -> expire(service, now, given));
    dropImpossible(attention);
    attention.forEach(service -> beginDemote(service, now, given));
    attention.forEach(service -> beginStop(service, now, given));
    attention.forEach(service -> beginStart(service, now, given));
    attention.forEach(service -> beginPromote(service, now, given));
    notifier.advance(now, given);
    beginMonitors(now, given);
    for (LocalResource service : attention) {
      if (service.run == null && !service.isOutstanding()) {
        table.busy.remove(service.id);
      }
    }
  }

  private void expire(LocalResource service, Moment now, Conditions given) {
    LocalResource.Run run = service.run;
    if (run == null || service.phase == Phase.BLOCKED || service.exits) {
      return;
    }
    boolean late = now.nanos() - run.deadlineNanos() >= 0;
    Duration stopTimeout = given.definition(service).stop().timeout();
    if (run.operation() == Operation.STOP) {
      if (late) {
        table.out.add(new Effect.InterruptOperation(run.id()));
        results.stopFailed(service, FailureReason.timeout(stopTimeout), now, given);
      }
      return;
    }
    if (late && !service.overdue) {
      service.overdue = true;
      if (service.stopBlockedSince == null) {
        service.stopBlockedSince = now.nanos();
      }
      table.out.add(new Effect.InterruptOperation(run.id()));
      if (run.operation() == Operation.MONITOR) {
        monitorIsLate(service, run, now, given);
      }
    }
    Long since = service.stopBlockedSince;
    if (since != null && now.nanos() - since - stopTimeout.toNanos() >= 0) {
      Callback callback = run.callback();
      String name =
          callback != null ? callback.name() : run.operation().name().toLowerCase(Locale.ROOT);
      results.stopFailed(
          service,
          FailureReason.of("its " + name + " did not return when interrupted"),
          now,
          given);
    }
  }

  private void monitorIsLate(
      LocalResource service, LocalResource.Run run, Moment now, Conditions given) {
    List<MonitorDefinition> defined = given.definition(service).monitors();
    if (run.monitor() >= 0
        && service.phase == Phase.STARTED
        && !service.isToEnd()
        && run.monitor() < defined.size()) {
      MonitorDefinition monitor = defined.get(run.monitor());
      results.monitorFailed(service, monitor, FailureReason.timeout(monitor.timeout()), now, given);
    }
  }

  private void beginDemote(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.demote;
    boolean isOrdered = ordered != null && isSatisfied(service, ordered);
    boolean toStop = isStopWanted(service);
    boolean wanted = service.demoteReason != null || isOrdered || (toStop && service.promoted);
    if (!wanted || service.phase == Phase.BLOCKED || service.isDemoting() || service.isStopping()) {
      return;
    }
    if (service.run != null) {
      interrupt(service, now);
      return;
    }
    if (!service.promoted || service.phase == Phase.STOPPED) {
      consumeDemote(service);
      service.demoteDone = service.demoteUsed;
      service.demoteReason = null;
      table.changed();
      return;
    }
    if (toStop && hasFailedToDemote(service)) {
      return; // The stop follows without a demotion.
    }
    if (!table.hasRoomFor(Operation.DEMOTE) || table.waitsToStop(service)) {
      return;
    }
    String reason =
        reason(service.demoteReason, service.stopReason, isOrdered ? ordered : service.stop);
    consumeDemote(service);
    table.out.add(new Effect.RevokeActivation(service.id, service.promotionToken));
    Duration timeout = PromotionPolicies.of(given.definition(service)).demote().timeout();
    table.run(service, Operation.DEMOTE, -1, timeout, right(service, given, true), reason, now);
  }

  private static boolean hasFailedToDemote(LocalResource service) {
    return service.phase == Phase.FAILED
        && service.failure != null
        && service.failure.operation() == Operation.DEMOTE;
  }

  private static String reason(
      @Nullable String own, @Nullable String other, @Nullable OrderedAction ordered) {
    if (own != null) {
      return own;
    }
    return other != null || ordered == null ? String.valueOf(other) : ordered.reason();
  }

  private boolean isStopWanted(LocalResource service) {
    OrderedAction ordered = service.stop;
    return service.stopReason != null || (ordered != null && isSatisfied(service, ordered));
  }

  private void interrupt(LocalResource service, Moment now) {
    LocalResource.Run run = service.run;
    if (run != null
        && service.stopBlockedSince == null
        && !service.isDemoting()
        && !service.exits
        && !service.isHandingOver()) {
      service.stopBlockedSince = now.nanos();
      service.beginToEnd();
      table.out.add(new Effect.InterruptOperation(run.id()));
    }
  }

  private void beginStop(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.stop;
    if (!isStopWanted(service) || service.phase == Phase.BLOCKED || service.isStopping()) {
      return;
    }
    if (service.run != null) {
      interrupt(service, now);
      return;
    }
    if (service.phase == Phase.STOPPED) {
      consumeStop(service);
      service.stopDone = service.stopUsed;
      service.stopReason = null;
      table.changed();
      return;
    }
    if ((service.promoted && !hasFailedToDemote(service)) || !table.hasRoomFor(Operation.STOP)) {
      return;
    }
    if (table.waitsToStop(service) || handovers.ask(service, now, given)) {
      return;
    }
    String reason = reason(service.stopReason, null, ordered);
    service.stopLocks = service.stopReason == null && ordered != null && ordered.locks();
    consumeStop(service);
    if (service.promoted) {
      table.out.add(new Effect.RevokeActivation(service.id, service.promotionToken));
    }
    table.out.add(new Effect.RevokeActivation(service.id, service.token));
    table.run(
        service,
        Operation.STOP,
        -1,
        given.definition(service).stop().timeout(),
        right(service, given, false),
        reason,
        now);
  }

  static void consumeStop(LocalResource service) {
    if (service.stop != null) {
      service.stopUsed = service.stop.token();
      service.stop = null;
    }
  }

  private static void consumeDemote(LocalResource service) {
    if (service.demote != null) {
      service.demoteUsed = service.demote.token();
      service.demote = null;
    }
  }

  private void beginStart(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.start;
    if (ordered == null || service.run != null || service.stop != null) {
      return;
    }
    boolean active = service.phase != Phase.STOPPED && service.stopReason == null;
    if (service.phase == Phase.BLOCKED || active) {
      // It is active, and no stop is left that would come before this start.
      service.startUsed = ordered.token();
      service.start = null;
      table.changed();
      return;
    }
    if (service.phase != Phase.STOPPED
        || !given.mayBegin()
        || !table.hasRoomFor(Operation.START)
        || !isSatisfied(service, ordered)
        || failures.delays(service, now)) {
      return;
    }
    boolean wasActive = service.isPossiblyActive();
    service.startUsed = ordered.token();
    service.start = null;
    service.token = ordered.token();
    service.lockedSince = null;
    runStart(service, ordered, now, given);
    table.count(service, wasActive);
  }

  private void runStart(
      LocalResource service, OrderedAction ordered, Moment now, Conditions given) {
    ResourceDefinition definition = given.definition(service);
    Effect.Right right = right(service, given, false);
    MigrationPolicy migration = definition.handling().migration();
    String state = ordered.state();
    if (state == null || migration == null) {
      table.run(
          service, Operation.START, -1, definition.start().timeout(), right, ordered.reason(), now);
    } else {
      table.run(
          service,
          new Callback.MigrateFrom(state),
          migration.fromTimeout(),
          right,
          ordered.reason(),
          now);
    }
  }

  private void beginPromote(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.promote;
    if (ordered == null || service.run != null || service.start != null || service.isToEnd()) {
      return;
    }
    if (service.phase != Phase.STARTED || service.promoted) {
      // There is nothing to promote, and no start is left that would come before.
      service.promoteUsed = ordered.token();
      service.promote = null;
      table.changed();
      return;
    }
    if (!given.mayBegin()
        || !table.hasRoomFor(Operation.PROMOTE)
        || !isSatisfied(service, ordered)
        || failures.delays(service, now)) {
      return;
    }
    service.promoteUsed = ordered.token();
    service.promote = null;
    service.promotionToken = ordered.token();
    service.promoted = true;
    Duration timeout = PromotionPolicies.of(given.definition(service)).promote().timeout();
    table.run(
        service,
        Operation.PROMOTE,
        -1,
        timeout,
        right(service, given, true),
        ordered.reason(),
        now);
  }

  private boolean isSatisfied(LocalResource service, OrderedAction action) {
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
    boolean inactive = other.phase == Phase.STOPPED && other.run == null;
    // What is still to be stopped has not done the start that others wait for.
    boolean rests = other.phase == Phase.STARTED && !other.isChanging() && !other.isToStop();
    return switch (after.operation()) {
      case START -> rests;
      case STOP -> inactive && (other == service || other.stop == null);
      case PROMOTE -> rests && other.promoted && !other.isToEnd();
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
    return token != null
        && ((after.operation() == Operation.STOP && other.stopDone >= token)
            || (after.operation() == Operation.DEMOTE && other.demoteDone >= token));
  }

  /**
   * Returns whether a demotion is over. One that failed is over only for the stop that follows it.
   */
  private static boolean isDemoted(LocalResource other, LocalResource waiting) {
    boolean over = !other.promoted || (other == waiting && hasFailedToDemote(other));
    return over && !other.isChanging() && other.demote == null;
  }

  /**
   * Drops actions that wait for one that has failed, was dropped, or is not ordered any more: they
   * would wait forever. The DC decides again.
   */
  private void dropImpossible(List<LocalResource> attention) {
    boolean again = true;
    while (again) {
      again = false;
      for (LocalResource service : attention) {
        if (isImpossible(service.start) || isImpossible(service.promote)) {
          service.dropStop();
          service.dropDemotion();
          service.drop();
          table.changed();
          again = true;
        } else if (isImpossible(service.stop)) {
          service.dropStop();
          table.changed();
          again = true;
        } else if (isImpossible(service.demote)) {
          service.dropDemotion();
          table.changed();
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
              || (other.start == null
                  && !other.isStarting()
                  && (other.phase != Phase.STARTED || other.isToStop() || isGivenUp(other, after)));
      case PROMOTE ->
          other == null
              || (other.promote == null
                  && (other.phase != Phase.STARTED || !other.promoted || other.isToEnd()));
      case STOP ->
          other != null
              && (other.phase == Phase.BLOCKED || (staysActive(other) && !wasDone(other, after)));
      case DEMOTE -> other != null && staysPromoted(other) && !wasDone(other, after);
      case MONITOR -> false;
    };
  }

  private static boolean staysActive(LocalResource service) {
    return service.isPossiblyActive() && !service.isToStop() && !service.isStopping();
  }

  /** An ordered stop does not count unless the demotion has failed: it may be waiting for it. */
  private static boolean staysPromoted(LocalResource service) {
    return service.promoted
        && service.demote == null
        && service.demoteReason == null
        && service.stopReason == null
        && !service.isDemoting()
        && !service.isStopping()
        && !(service.stop != null && hasFailedToDemote(service));
  }

  /** Returns whether a start was dropped, so that what was to follow it must not begin. */
  private boolean isGivenUp(LocalResource other, After after) {
    Long token = table.ordered.get(after);
    return token != null && other.startGivenUp >= token;
  }

  private void beginMonitors(Moment now, Conditions given) {
    while (table.monitors.isDue(now)) {
      if (!table.hasRoomFor(Operation.MONITOR)) {
        return;
      }
      MonitorQueue.Due due = table.monitors.remove();
      LocalResource service = table.service(due.resource());
      ResourceDefinition definition = given.definition(service);
      if (service.phase != Phase.STARTED
          || service.activation != due.activation()
          || due.monitor() >= definition.monitors().size()) {
        continue;
      }
      MonitorDefinition monitor = definition.monitors().get(due.monitor());
      boolean held = service.run != null || service.isToEnd();
      if (held || !given.mayBegin() || given.leftAlone().apply(definition)) {
        table.monitors.schedule(service, due.monitor(), monitor, now);
        continue;
      }
      table.busy.put(service.id, service);
      table.run(
          service,
          Operation.MONITOR,
          due.monitor(),
          monitor.timeout(),
          right(service, given, service.promoted),
          "recurring",
          now);
    }
  }

  void monitorByHand(LocalResource service, Duration timeout, Moment now, Conditions given) {
    table.busy.put(service.id, service);
    table.run(
        service,
        Operation.MONITOR,
        LocalResource.BY_HAND,
        timeout,
        right(service, given, service.promoted),
        "by hand",
        now);
  }

  /** Returns the right under which an operation runs: that of the start or of the promotion. */
  static Effect.Right right(LocalResource service, Conditions given, boolean promotion) {
    ResourceDefinition definition = given.definition(service);
    Role role =
        promotion ? Role.PROMOTED : definition.isPromotable() ? Role.UNPROMOTED : Role.STARTED;
    return new Effect.Right(
        role,
        promotion ? service.promotionToken : service.token,
        promotion || !definition.isAnonymousClone());
  }
}
