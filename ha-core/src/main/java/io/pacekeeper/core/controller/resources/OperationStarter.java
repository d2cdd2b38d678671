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
import io.pacekeeper.core.controller.resources.ResourceMonitors.Check;
import io.pacekeeper.core.controller.state.Lane;
import io.pacekeeper.core.controller.state.PromotionPolicies;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
  private final FailedStopHalt halt;
  private final OrderDependencies dependencies;

  OperationStarter(
      LocalResourceTable table,
      FailureCounter failures,
      OperationResults results,
      Handovers handovers,
      Notifier notifier,
      FailedStopHalt halt) {
    this.table = table;
    this.failures = failures;
    this.results = results;
    this.handovers = handovers;
    this.notifier = notifier;
    this.halt = halt;
    this.dependencies = new OrderDependencies(table);
  }

  void advance(Moment now, Conditions given) {
    table.resizeStopLane(given);
    // Thousands may only wait for a place, and need none of the other checks.
    List<LocalResource> attention = new ArrayList<>();
    List<LocalResource> busy = new ArrayList<>(table.busy.values());
    for (LocalResource service : busy) {
      if (!service.onlyWaitsToStart() && !service.onlyWaitsToStop()) {
        attention.add(service);
      }
    }
    attention.forEach(service -> expire(service, now, given));
    halt.advance(now);
    if (!halt.isRequested()) {
      beginOrders(busy, attention, now, given);
    }
    beginMonitors(now, given);
    for (LocalResource service : attention) {
      if (service.call() == null && !service.isOutstanding()) {
        table.busy.remove(service.id);
      }
    }
  }

  private void beginOrders(
      List<LocalResource> busy, List<LocalResource> attention, Moment now, Conditions given) {
    attention.forEach(table.jobs::spareRun);
    dependencies.dropImpossible(attention);
    attention.forEach(service -> beginDemote(service, now, given));
    inTurn(
        busy,
        Operation.STOP,
        service -> prepareStop(service, now, given),
        service -> beginStop(service, now, given));
    inTurn(
        busy,
        Operation.START,
        service -> prepareStart(service, now, given),
        service -> beginStart(service, now, given));
    attention.forEach(service -> beginPromote(service, now, given));
    notifier.advance(now, given);
  }

  /** Begins the operations that are ready, as far as there are places. */
  private void inTurn(
      List<LocalResource> busy,
      Operation operation,
      Predicate<LocalResource> ready,
      Consumer<LocalResource> begin) {
    OperationQueue queue = new OperationQueue(table.lane(operation), operation == Operation.START);
    for (LocalResource service : busy) {
      queue.add(service, ready.test(service));
    }
    for (LocalResource next = queue.next(); next != null; next = queue.next()) {
      begin.accept(next);
    }
  }

  private void expire(LocalResource service, Moment now, Conditions given) {
    LocalResource.Call call = service.call();
    if (call == null || service.phase() == Phase.BLOCKED || service.exits()) {
      return;
    }
    boolean late = now.nanos() - call.deadlineNanos() >= 0;
    Duration stopTimeout = given.definition(service).stop().timeout();
    if (call.operation() == Operation.STOP) {
      if (late && !table.jobs.prolongs(service, given)) {
        table.out.add(new Effect.InterruptOperation(call.id()));
        results.stopFailed(service, FailureReason.timeout(stopTimeout), now, given);
      }
      return;
    }
    if (late && !service.isOverdue()) {
      service.timeOut(now);
      table.out.add(interruption(call, stopTimeout));
      if (call.operation() == Operation.MONITOR) {
        monitorIsLate(service, call, now, given);
      }
    }
    long until = table.waitsUntilNanos(service, given);
    if (until != Long.MAX_VALUE && now.nanos() - until >= 0) {
      results.doesNotReturn(service, call, now, given);
    }
  }

  private void monitorIsLate(
      LocalResource service, LocalResource.Call call, Moment now, Conditions given) {
    Check check = call.check();
    if (check != null && service.phase() == Phase.STARTED && !service.isToEnd()) {
      MonitorDefinition monitor = check.definition();
      results.monitorFailed(service, monitor, FailureReason.timeout(monitor.timeout()), now, given);
    }
  }

  private void beginDemote(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.orders.demote();
    boolean isOrdered = ordered != null && dependencies.areMet(service, ordered);
    boolean toStop = isStopWanted(service);
    boolean wanted =
        service.orders.demoteReason() != null || isOrdered || (toStop && service.isPromoted());
    if (!wanted
        || service.phase() == Phase.BLOCKED
        || service.isDemoting()
        || service.isStopping()) {
      return;
    }
    if (service.call() != null) {
      interrupt(service, now, given);
      return;
    }
    if (!service.isPromoted() || service.phase() == Phase.STOPPED) {
      service.orders.skipDemotion();
      table.markChanged();
      return;
    }
    if (toStop && service.hasFailedToDemote()) {
      return; // The stop follows without a demotion.
    }
    if (!table.hasRoomFor(Operation.DEMOTE) || table.waitsToStop(service)) {
      return;
    }
    String reason =
        reason(
            service.orders.demoteReason(),
            service.orders.stopReason(),
            isOrdered ? ordered : service.orders.stop());
    service.orders.beginDemotion();
    table.out.add(
        new Effect.RevokeActivation(
            service.id, service.promotion.token(), /* onlyPromotion= */ true));
    Duration timeout = PromotionPolicies.of(given.definition(service)).demote().timeout();
    table.run(service, Operation.DEMOTE, null, timeout, grant(service, given, true), reason, now);
  }

  private static String reason(
      @Nullable String own, @Nullable String other, @Nullable OrderedAction ordered) {
    if (own != null) {
      return own;
    }
    return other != null || ordered == null ? String.valueOf(other) : ordered.reason();
  }

  private boolean isStopWanted(LocalResource service) {
    OrderedAction ordered = service.orders.stop();
    return service.orders.stopReason() != null
        || (ordered != null && dependencies.areMet(service, ordered));
  }

  private void interrupt(LocalResource service, Moment now, Conditions given) {
    LocalResource.Call call = service.call();
    if (call != null
        && service.interruptedNanos() == null
        && !service.isDemoting()
        && !service.exits()
        && !service.isHandingOver()) {
      service.interruptToEnd(now);
      table.out.add(interruption(call, given.definition(service).stop().timeout()));
    }
  }

  private static Effect interruption(LocalResource.Call call, Duration stopTimeout) {
    boolean begins = call.operation() == Operation.START || call.operation() == Operation.PROMOTE;
    return new Effect.InterruptOperation(call.id(), begins ? stopTimeout : null);
  }

  /** Does what comes before a stop. Returns whether the stop lacks only a place. */
  private boolean prepareStop(LocalResource service, Moment now, Conditions given) {
    if (!isStopWanted(service) || service.phase() == Phase.BLOCKED || service.isStopping()) {
      return false;
    }
    if (service.call() != null) {
      interrupt(service, now, given);
      return false;
    }
    if (service.phase() == Phase.STOPPED) {
      service.orders.skipStop();
      table.markChanged();
      return false;
    }
    return (!service.isPromoted() || service.hasFailedToDemote())
        && table.hasRoomFor(Operation.STOP)
        && !table.waitsToStop(service)
        && !handovers.ask(service, now, given);
  }

  private void beginStop(LocalResource service, Moment now, Conditions given) {
    String reason = reason(service.orders.stopReason(), null, service.orders.stop());
    service.orders.beginStop();
    if (service.isPromoted()) {
      table.out.add(new Effect.RevokeActivation(service.id, service.promotion.token()));
    }
    table.out.add(new Effect.RevokeActivation(service.id, service.token()));
    ResourceDefinition definition = given.definition(service);
    Duration timeout = definition.stop().timeout();
    Effect.Grant grant = grant(service, given, false);
    if (table.declared.getOrDefault(service.resource, definition).handling().longStop()) {
      table.run(service, new Callback.LongStop(timeout), timeout, grant, reason, now);
    } else {
      table.run(service, Operation.STOP, null, timeout, grant, reason, now);
    }
  }

  /** Drops a start that is needless. Returns whether a start lacks only a place. */
  private boolean prepareStart(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.orders.start();
    if (ordered == null || service.call() != null || service.orders.stop() != null) {
      return false;
    }
    boolean active = service.phase() != Phase.STOPPED && service.orders.stopReason() == null;
    if (service.phase() == Phase.BLOCKED || active) {
      // It is active, and no stop is left that would come before this start.
      service.orders.useStart();
      table.markChanged();
      return false;
    }
    return service.phase() == Phase.STOPPED
        && given.mayBegin()
        && table.hasRoomFor(Operation.START)
        && dependencies.areMet(service, ordered)
        && !failures.delays(service, now)
        && !table.checkpoints.delays(service, false, given);
  }

  private void beginStart(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = Objects.requireNonNull(service.orders.start());
    table.checkpoints.handOver(service, false, table.out);
    boolean wasActive = service.isPossiblyActive();
    service.prepareStart();
    notifier.starts(service);
    runStart(service, ordered, now, given);
    table.updateActiveCount(service, wasActive);
  }

  private void runStart(
      LocalResource service, OrderedAction ordered, Moment now, Conditions given) {
    ResourceDefinition definition = given.definition(service);
    Effect.Grant grant = granted(service, given, false);
    MigrationPolicy migration = definition.handling().migration();
    String state = ordered.state();
    if (state == null || migration == null) {
      table.run(
          service,
          Operation.START,
          null,
          definition.start().timeout(),
          grant,
          ordered.reason(),
          now);
    } else {
      table.run(
          service,
          new Callback.MigrateFrom(state),
          migration.fromTimeout(),
          grant,
          ordered.reason(),
          now);
    }
  }

  private void beginPromote(LocalResource service, Moment now, Conditions given) {
    OrderedAction ordered = service.orders.promote();
    if (ordered == null
        || service.call() != null
        || service.orders.start() != null
        || service.isToEnd()) {
      return;
    }
    if (service.phase() != Phase.STARTED || service.isPromoted()) {
      // There is nothing to promote, and no start is left that would come before.
      if (!service.isPromoted()) {
        service.failures.missTurn(now);
      }
      service.orders.usePromotion();
      table.markChanged();
      return;
    }
    if (service.promotion.isRefused() && !service.probes.isExternal()) {
      // The order is older than the score.
      table.dropPromotionWithGroup(service, given);
      return;
    }
    if (!given.mayBegin()
        || !table.lane(Operation.PROMOTE).admits(service.resource, false)
        || !dependencies.areMet(service, ordered)
        || failures.delays(service, now)
        || table.checkpoints.delays(service, true, given)) {
      return;
    }
    table.checkpoints.handOver(service, true, table.out);
    service.promotion.begin(service.orders.usePromotion());
    Duration timeout = PromotionPolicies.of(given.definition(service)).promote().timeout();
    table.run(
        service,
        Operation.PROMOTE,
        null,
        timeout,
        granted(service, given, true),
        ordered.reason(),
        now);
  }

  private void beginMonitors(Moment now, Conditions given) {
    Lane lane = table.lane(Operation.MONITOR);
    for (MonitorQueue.Due due = table.monitors.next(lane, now);
        due != null;
        due = table.monitors.next(lane, now)) {
      if (!due.isWanted()) {
        continue;
      }
      LocalResource service = due.service();
      ResourceDefinition definition = given.definition(service);
      MonitorDefinition monitor = due.monitor().definition();
      boolean held = service.call() != null || service.isToEnd();
      if (held || given.leftAlone().apply(definition)) {
        table.monitors.schedule(service, due.monitor(), now);
        continue;
      }
      if (!given.mayMonitor()) {
        table.monitors.postpone(due, now);
        continue;
      }
      table.busy.put(service.id, service);
      table.run(
          service,
          Operation.MONITOR,
          new Check(due.monitor(), monitor),
          monitor.timeout(),
          grant(service, given, service.isPromoted()),
          "recurring",
          now);
    }
  }

  void monitorByHand(
      LocalResource service,
      @Nullable Callback instead,
      Duration timeout,
      Moment now,
      Conditions given) {
    table.busy.put(service.id, service);
    Effect.Grant grant = grant(service, given, service.isPromoted());
    if (instead != null) {
      table.run(service, instead, timeout, grant, "by hand", now);
    } else {
      table.run(service, Operation.MONITOR, null, timeout, grant, "by hand", now);
    }
  }

  /** Returns the right that a start or a promotion gives. */
  private Effect.Grant granted(LocalResource service, Conditions given, boolean promotion) {
    Effect.Grant grant = grant(service, given, promotion);
    ResourceKind kind =
        table.kinds.getOrDefault(service.resource, ResourceKind.of(given.definition(service)));
    return new Effect.Grant(
        grant.role(), grant.token(), grant.exclusive(), Math.max(0, kind.numbers()));
  }

  /** Returns the right under which an operation runs: that of the start or of the promotion. */
  static Effect.Grant grant(LocalResource service, Conditions given, boolean promotion) {
    ResourceDefinition definition = given.definition(service);
    Role role =
        promotion ? Role.PROMOTED : definition.isPromotable() ? Role.UNPROMOTED : Role.STARTED;
    return new Effect.Grant(
        role,
        promotion ? service.promotion.token() : service.token(),
        promotion || !definition.isAnonymousClone());
  }
}
