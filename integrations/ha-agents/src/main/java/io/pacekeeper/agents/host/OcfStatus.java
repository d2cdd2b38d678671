package io.pacekeeper.agents.host;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.runtime.external.AgentFailure;

/**
 * The result of an action, as an exit code of the OCF standard.
 *
 * @param reason what the agent has said about it; may be empty
 */
record OcfStatus(int code, String reason) {
  static final int SUCCESS = 0;
  static final int ERROR = 1;
  static final int INVALID_HERE = 2;
  static final int UNIMPLEMENTED = 3;
  static final int NO_PERMISSION = 4;
  static final int NOT_INSTALLED = 5;
  static final int NOT_CONFIGURED = 6;
  static final int NOT_RUNNING = 7;
  static final int PROMOTED = 8;
  static final int FAILED_PROMOTED = 9;
  static final int DEGRADED = 190;
  static final int DEGRADED_PROMOTED = 191;

  /** Of a monitor that was ended because it needed the store. No program exits with this code. */
  static final OcfStatus NO_RESULT = new OcfStatus(-2, "");

  boolean isSuccess() {
    return code == SUCCESS || code == DEGRADED;
  }

  boolean isPromoted() {
    return code == PROMOTED || code == DEGRADED_PROMOTED;
  }

  Recovery recovery() {
    return switch (code) {
      case INVALID_HERE, UNIMPLEMENTED, NO_PERMISSION, NOT_INSTALLED -> Recovery.ELSEWHERE;
      case NOT_CONFIGURED -> Recovery.NOWHERE;
      default -> Recovery.HERE;
    };
  }

  AgentFailure failure() {
    return failure(Found.UNKNOWN);
  }

  AgentFailure failure(Found found) {
    return new AgentFailure(describe(), recovery(), found, code == ProgramExecution.TIMED_OUT);
  }

  String describe() {
    String meaning =
        switch (code) {
          case ProgramExecution.TIMED_OUT -> "timed out";
          case SUCCESS -> "running, but not promoted";
          case ERROR -> "error";
          case INVALID_HERE -> "invalid parameter";
          case UNIMPLEMENTED -> "not implemented";
          case NO_PERMISSION -> "permission denied";
          case NOT_INSTALLED -> "not installed";
          case NOT_CONFIGURED -> "not configured";
          case NOT_RUNNING -> "not running";
          case PROMOTED -> "promoted, but should not be";
          case FAILED_PROMOTED -> "promoted, but failed";
          case DEGRADED, DEGRADED_PROMOTED -> "degraded";
          default -> "exit status " + code;
        };
    return reason.isEmpty() ? meaning : meaning + ": " + reason;
  }
}
