package io.pacekeeper.runtime.external;

import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;

/** An external agent has reported a failure. The message is its reason. */
public final class AgentFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final Found found;
  private final Recovery recovery;
  private final boolean timedOut;

  /** Creates a failure after which the resource may be active. */
  public AgentFailure(String reason, Recovery recovery) {
    this(reason, recovery, Found.UNKNOWN);
  }

  /** Creates a failure after which the state of the resource is known. */
  public AgentFailure(String reason, Recovery recovery, Found found) {
    this(reason, recovery, found, false);
  }

  /** Creates a failure that may be a timeout. */
  public AgentFailure(String reason, Recovery recovery, Found found, boolean timedOut) {
    super(reason, null, false, false);
    this.timedOut = timedOut;
    this.found = found;
    this.recovery = recovery;
  }

  /** Returns what the controller has to know besides the reason. */
  public AgentResult result() {
    return new AgentResult(found, recovery, timedOut);
  }

  /** Returns the reason. */
  public String reason() {
    return String.valueOf(getMessage());
  }
}
