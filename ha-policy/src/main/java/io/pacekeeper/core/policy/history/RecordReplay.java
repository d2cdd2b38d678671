package io.pacekeeper.core.policy.history;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.model.OperationRecord;
import io.pacekeeper.core.policy.operation.FailurePolicy;
import io.pacekeeper.core.policy.operation.FailureResponse;
import io.pacekeeper.core.policy.operation.Operations;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.Set;

/**
 * Replays the recorded operations of a resource one by one, and derives its role and its failures.
 */
final class RecordReplay {
  private static final Set<String> KNOWN_TASKS =
      Set.of(
          Task.MONITOR,
          Task.START,
          Task.STOP,
          Task.PROMOTE,
          Task.DEMOTE,
          Task.MIGRATE_TO,
          Task.MIGRATE_FROM,
          "asyncmon");

  private final WorkingSet working;
  private final Operations operations;
  private final Expiry expiry;
  private final Meaning meaning;
  private final Migrations migrations;
  private final ActivityRecorder activeNodes;
  private final FailureList failures;
  private final ExpiredRecurring expiredRecurring;

  RecordReplay(
      WorkingSet working,
      Operations operations,
      Expiry expiry,
      Migrations migrations,
      ActivityRecorder activeNodes,
      ExpiredRecurring expiredRecurring) {
    this.working = working;
    this.operations = operations;
    this.expiry = expiry;
    this.migrations = migrations;
    this.activeNodes = activeNodes;
    this.failures = new FailureList(working);
    this.meaning = new Meaning(working.actions(), failures);
    this.expiredRecurring = expiredRecurring;
  }

  void replay(
      WorkingPrimitive primitive, WorkingNode node, OperationRecord record, ReplayState state) {
    Integer status = record.status();
    if (status == null || !tells(record, status)) {
      return;
    }
    Replayed op = new Replayed(primitive, node, record, status);
    boolean expired = status != Results.NO_AGENT && expiry.expired(op);
    meaning.find(op, state, expired);
    if (expired && op.expected() != op.effective() && forgotten(op)) {
      return;
    }
    if (op.maskableProbeFailure()) {
      succeeded(op, op.expected(), state);
      failures.add(op);
      whole(primitive).addScore(node, -Score.INFINITY);
      return;
    }
    switch (op.status()) {
      case Results.PENDING -> pending(op, state);
      case Results.DONE -> succeeded(op, op.result(), state);
      case Results.NO_AGENT -> notInstalled(op, state);
      default -> failed(op, state);
    }
  }

  /** Returns whether a record says anything about its resource. */
  private static boolean tells(OperationRecord record, int status) {
    return status >= Results.PENDING
        && status <= Results.HIGHEST_STATUS
        && status != Results.CANCELLED
        && record.returnCode() >= Results.OK
        && record.returnCode() <= Results.HIGHEST_RESULT
        && // Nearly all records of a large cluster are probes.
        (record.task().equals(Task.MONITOR) || KNOWN_TASKS.contains(record.task()));
  }

  /** Handles an expired failure; returns false if it counts all the same. */
  private boolean forgotten(Replayed op) {
    if (op.maskableProbeFailure()) {
      if (op.primitive().role().compareTo(Role.STOPPED) <= 0) {
        op.primitive().setRole(Role.UNKNOWN);
      }
      return true;
    }
    if (op.record().interval() == 0) {
      return true;
    }
    if (op.node().online() && !op.node().unclean()) {
      expiredRecurring.add(op.record());
      return true;
    }
    return false;
  }

  /** Returns the resource to ban: for an instance of an anonymous clone, the whole clone. */
  static WorkingResource whole(WorkingPrimitive primitive) {
    return primitive.has(ResourceFlag.UNIQUE) ? primitive : primitive.top();
  }

  private void pending(Replayed op, ReplayState state) {
    WorkingPrimitive primitive = op.primitive();
    if (newerFailure(op.record(), state)) {
      return;
    }
    switch (op.task()) {
      case Task.START -> {
        primitive.set(ResourceFlag.START_PENDING);
        activate(primitive);
      }
      case Task.PROMOTE -> primitive.setRole(Role.PROMOTED);
      case Task.MIGRATE_TO -> {
        WorkingNode target = working.nodeByName(op.record().migrateTarget());
        if (op.node().unclean() && target != null) {
          working.actions().of(primitive, Task.STOP, target, false);
        }
      }
      default -> {
        // its state may not have changed
      }
    }
    if (primitive.pendingTask() == null && !op.probe()) {
      primitive.setPending(op.task(), op.node());
    }
  }

  /** Returns whether a recurring monitor failed after its last start: then it does not run. */
  private static boolean newerFailure(OperationRecord record, ReplayState state) {
    OperationRecord failure = state.lastFailure;
    return failure != null
        && failure.task().equals(record.task())
        && failure.interval() == record.interval()
        && failure.lastChange() >= 0
        && record.lastChange() >= 0
        && failure.lastChange() >= record.lastChange();
  }

  private static void activate(WorkingPrimitive primitive) {
    boolean promotable = primitive.top() instanceof WorkingClone clone && clone.promotable();
    primitive.setRole(promotable ? Role.UNPROMOTED : Role.STARTED);
  }

  private static void activateIfStopped(WorkingPrimitive primitive) {
    if (primitive.role().compareTo(Role.STARTED) < 0) {
      activate(primitive);
    }
  }

  private void succeeded(Replayed op, int result, ReplayState state) {
    WorkingPrimitive primitive = op.primitive();
    boolean clears = false;
    if (result == Results.NOT_INSTALLED || op.maskableProbeFailure()) {
      primitive.setRole(Role.STOPPED);
    } else if (result == Results.NOT_RUNNING) {
      clears = true;
    } else {
      switch (op.task()) {
        case Task.MONITOR -> {
          OperationRecord failure = state.lastFailure;
          clears = failure != null && failure.key().equals(op.record().key());
          activateIfStopped(primitive);
        }
        case Task.START, Task.MIGRATE_FROM -> {
          primitive.setRole(Role.STARTED);
          clears = true;
        }
        case Task.STOP -> {
          primitive.setRole(Role.STOPPED);
          clears = true;
        }
        case Task.PROMOTE -> {
          primitive.setRole(Role.PROMOTED);
          clears = true;
        }
        case Task.DEMOTE -> {
          clears = state.onFail == FailureResponse.DEMOTE;
          primitive.setRole(Role.UNPROMOTED);
        }
        case Task.MIGRATE_TO -> migrations.leftSuccessfully(op);
        default -> activateIfStopped(primitive);
      }
    }
    if (clears) {
      clearFailure(primitive, state);
    }
  }

  private static void clearFailure(WorkingPrimitive primitive, ReplayState state) {
    switch (state.onFail) {
      case BLOCK, IGNORE, DEMOTE, RESTART, RESTART_CONTAINER, RESET_REMOTE -> {
        state.onFail = FailureResponse.IGNORE;
        primitive.setNextRole(Role.UNKNOWN);
      }
      default -> {
        // a later success does not clear these responses
      }
    }
  }

  private FailurePolicy policy(Replayed op) {
    return FailurePolicy.of(
        working, operations, op.primitive(), op.task(), op.record().interval(), op.record().key());
  }

  private void notInstalled(Replayed op, ReplayState state) {
    FailurePolicy policy = policy(op);
    if (policy.onFail() == FailureResponse.IGNORE) {
      state.onFail = FailureResponse.MIGRATE;
    }
    whole(op.primitive()).addScore(op.node(), -Score.INFINITY);
    recordFailure(op, policy, state);
  }

  private void failed(Replayed op, ReplayState state) {
    FailurePolicy policy = policy(op);
    FailureResponse onFail = policy.onFail();
    boolean containedStop =
        onFail == FailureResponse.RESTART_CONTAINER && op.task().equals(Task.STOP);
    if (onFail == FailureResponse.IGNORE || containedStop) {
      succeeded(op, op.expected(), state);
      op.primitive().set(ResourceFlag.FAILURE_IGNORED);
      failures.add(op);
      if (containedStop && state.onFail.compareTo(FailureResponse.RESTART) <= 0) {
        state.onFail = onFail;
      }
      return;
    }
    recordFailure(op, policy, state);
    switch (op.status()) {
      case Results.ERROR_HARD, Results.NO_FENCE_DEVICE, Results.NO_SECRETS ->
          whole(op.primitive()).addScore(op.node(), -Score.INFINITY);
      case Results.ERROR_FATAL -> {
        for (WorkingNode node : working.nodes()) {
          whole(op.primitive()).addScore(node, -Score.INFINITY);
        }
      }
      default -> {
        // the resource may start on this node again
      }
    }
  }

  private void recordFailure(Replayed op, FailurePolicy policy, ReplayState state) {
    WorkingPrimitive primitive = op.primitive();
    if (op.result() != Results.NOT_INSTALLED || working.options().symmetric()) {
      failures.add(op);
    }
    state.lastFailure = op.record();
    if (state.onFail.compareTo(policy.onFail()) < 0) {
      state.onFail = policy.onFail();
    }
    switch (op.task()) {
      case Task.STOP -> primitive.addScore(op.node(), -Score.INFINITY);
      case Task.MIGRATE_FROM -> migrations.arrivingFailed(op);
      case Task.MIGRATE_TO -> migrations.leavingFailed(op);
      case Task.PROMOTE -> primitive.setRole(Role.PROMOTED);
      case Task.DEMOTE -> demoteFailed(op, policy);
      default -> {
        // counts as active, see below
      }
    }
    if (op.probe() && op.result() == Results.NOT_INSTALLED) {
      primitive.setRole(Role.STOPPED);
    } else {
      activateIfStopped(primitive);
    }
    Role after = policy.roleAfter();
    if (after != Role.STARTED && primitive.nextRole().compareTo(after) < 0) {
      primitive.setNextRole(after);
    }
    if (after == Role.STOPPED) {
      boolean anonymous = primitive.top() instanceof WorkingClone clone && clone.anonymous();
      activeNodes.banEverywhere(anonymous ? primitive.top() : primitive);
    }
  }

  private static void demoteFailed(Replayed op, FailurePolicy policy) {
    if (policy.onFail() == FailureResponse.BLOCK) {
      op.primitive().setRole(Role.PROMOTED);
      op.primitive().setNextRole(Role.STOPPED);
    } else {
      op.primitive().setRole(op.result() == Results.NOT_RUNNING ? Role.STOPPED : Role.UNPROMOTED);
    }
  }
}
