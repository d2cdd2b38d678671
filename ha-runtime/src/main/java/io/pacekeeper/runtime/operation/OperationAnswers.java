package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Puts what an operation has returned into a form that fits into the node's report. */
final class OperationAnswers {
  private static final int MAX_REASON = 300;

  private OperationAnswers() {}

  /** Loads this class now, because the failure to report may be that no class can be loaded. */
  static void load() {}

  static Input found(Effect.RunOperation operation, Found found) {
    return new Input.OperationReturned(
        operation.id(), null, null, new AgentResult(found, AgentResult.Recovery.HERE));
  }

  static Input handedOver(long id, byte @Nullable [] state) {
    if (state != null && state.length > MigrationPolicy.MAX_STATE_BYTES) {
      return new Input.OperationReturned(
          id,
          "its state has %s bytes, and the limit is %s; store it elsewhere and return its address"
              .formatted(state.length, MigrationPolicy.MAX_STATE_BYTES));
    }
    return new Input.OperationReturned(
        id, null, state == null ? null : Base64.getEncoder().encodeToString(state));
  }

  static String shortened(String reason) {
    return UserText.line(reason, MAX_REASON);
  }

  /** What an administrator has asked of a resource. */
  interface Request {
    void make() throws Exception;
  }

  /** Makes a request. A refusal is for the administrator, and needs no stack trace in the log. */
  static Input requested(long id, Request request) throws Exception {
    try {
      request.make();
      return new Input.OperationReturned(id, null);
    } catch (HaException refusal) {
      return new Input.OperationReturned(id, shortened(String.valueOf(refusal.getMessage())));
    }
  }
}
