package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.ReportDocument.Handover;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The first half of live migrations: asks resources for their state before they stop, and keeps it
 * for as long as the orders name that stop.
 */
final class Handovers {
  /**
   * How much Base64 a node keeps: four states of the largest size. Its report must fit into one
   * request.
   */
  private static final int MAX_KEPT = 350_000;

  private final LocalResourceTable table;
  private final FailureCounter failures;

  /** The stops that wait for the state of their resource. */
  private final Map<String, OrderedAction> asking = new HashMap<>();

  private final SortedMap<String, Handover> kept = new TreeMap<>();

  Handovers(LocalResourceTable table, FailureCounter failures) {
    this.table = table;
    this.failures = failures;
  }

  /**
   * Asks a resource for its state if its stop is for a migration. Returns whether the stop has to
   * wait.
   */
  boolean ask(LocalResource service, Moment now, Conditions given) {
    OrderedAction stop = service.orders.stop();
    if (stop == null || !stop.migrates()) {
      return false;
    }
    MigrationPolicy migration = given.definition(service).handling().migration();
    if (migration == null
        || service.orders.stopReason() != null
        || service.phase() != Phase.STARTED) {
      return false;
    }
    if (given.mayBegin() && table.hasRoomFor(Operation.MONITOR)) {
      asking.put(service.id, stop);
      service.orders.beginToEnd();
      table.run(
          service,
          new Callback.MigrateTo(),
          migration.toTimeout(),
          OperationStarter.grant(service, given, false),
          stop.reason(),
          now);
    }
    return true;
  }

  /** A resource has answered. It may have ceased to work, so it stops whatever is ordered now. */
  void answered(
      LocalResource service,
      @Nullable String state,
      @Nullable FailureReason failure,
      Moment now,
      Conditions given) {
    OrderedAction stop = Objects.requireNonNull(asking.remove(service.id), "stop");
    FailureReason problem = failure;
    if (state != null && problem == null && service.phase() == Phase.STARTED) {
      if (state.length() + kept.values().stream().mapToInt(one -> one.state().length()).sum()
          > MAX_KEPT) {
        problem =
            FailureReason.of("the node already holds 256 KiB of states; lower migration-limit");
      } else {
        kept.put(service.id, new Handover(stop.token(), state));
        forgetUnwanted();
      }
    }
    if (problem != null) {
      failures.failed(
          service,
          Operation.STOP,
          OnFail.RESTART,
          problem.plus(" (in migrateTo, so it moves without its state)"),
          now,
          given);
    }
    service.orders.requireStop(stop.reason());
    table.markChanged();
  }

  /** Forgets the states whose stop the newest orders do not name. */
  void forgetUnwanted() {
    kept.entrySet()
        .removeIf(one ->
            table.ordered.getOrDefault(new After(Operation.STOP, one.getKey()), 0L)
                != one.getValue().token());
  }

  /** Returns the states of the resources that have stopped. */
  SortedMap<String, Handover> ready() {
    SortedMap<String, Handover> ready = new TreeMap<>(kept);
    ready.keySet().removeIf(id -> table.getOrCreate(id).isPossiblyActive());
    return ready;
  }

  void clear() {
    asking.clear();
    kept.clear();
  }
}
