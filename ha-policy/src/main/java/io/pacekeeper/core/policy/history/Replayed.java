package io.pacekeeper.core.policy.history;

import io.pacekeeper.core.policy.model.OperationRecord;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;

/**
 * A recorded operation during the replay. Its status and result start as they were recorded, and
 * are then corrected to what they mean.
 */
final class Replayed {
  /** The expected result is read only when it is needed, which is rare. */
  private static final int UNREAD = -2;

  private final WorkingPrimitive primitive;
  private final WorkingNode node;
  private final OperationRecord record;
  private final boolean maskable;
  private int expected = UNREAD;
  private int status;
  private int result;

  Replayed(WorkingPrimitive primitive, WorkingNode node, OperationRecord record, int status) {
    this.primitive = primitive;
    this.node = node;
    this.record = record;
    this.status = status;
    this.result = record.returnCode();
    this.maskable =
        (result == Results.NOT_INSTALLED
                || result == Results.INVALID_PARAMETER
                || status == Results.NO_AGENT)
            && probe();
  }

  WorkingPrimitive primitive() {
    return primitive;
  }

  WorkingNode node() {
    return node;
  }

  OperationRecord record() {
    return record;
  }

  String task() {
    return record.task();
  }

  /** Returns the expected result, or -1 if it is unknown. */
  int expected() {
    if (expected == UNREAD) {
      expected = TransitionKey.expected(record.transitionKey());
    }
    return expected;
  }

  int status() {
    return status;
  }

  void setStatus(int value) {
    status = value;
  }

  int result() {
    return result;
  }

  void setResult(int value) {
    result = value;
  }

  /** Returns the recorded result; a degraded state counts as success. */
  int effective() {
    int written = record.returnCode();
    return written == Results.DEGRADED
        ? Results.OK
        : written == Results.DEGRADED_PROMOTED ? Results.PROMOTED : written;
  }

  boolean probe() {
    return record.interval() == 0 && record.task().equals(Task.MONITOR);
  }

  /** Returns whether a probe failed because the agent or its software is not installed. */
  boolean maskableProbeFailure() {
    return maskable;
  }
}
