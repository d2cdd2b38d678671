package io.pacekeeper.core.controller;

/**
 * What an external agent says beyond success or failure.
 *
 * @param found the state that a probe or a reload has found
 * @param recovery where the resource can run after this failure
 * @param timedOut whether the agent was ended because it took too long
 */
public record AgentResult(Found found, Recovery recovery, boolean timedOut) {
  /** Nothing more is known. */
  public static final AgentResult NONE = new AgentResult(Found.UNKNOWN, Recovery.HERE);

  /** Creates the result of an agent that has returned in time. */
  public AgentResult(Found found, Recovery recovery) {
    this(found, recovery, false);
  }

  /** The state of a resource on a host. */
  public enum Found {
    /** It may be active. */
    UNKNOWN,
    /** It is not installed. */
    MISSING,
    /** It is inactive. */
    STOPPED,
    /** It is active. */
    STARTED,
    /** It is promoted. */
    PROMOTED,
    /** It is active with former parameters. If a reload says so, it has to restart. */
    OUTDATED,
    /** The node has started it or found it running before, and now its probe fails. */
    FAILED,
    /** A probe has found it promoted, with former parameters. */
    OUTDATED_PROMOTED;

    /** Returns whether the resource is known to be promoted. */
    public boolean isPromoted() {
      return this == PROMOTED || this == OUTDATED_PROMOTED;
    }

    /** Returns whether the resource is or could be active. */
    public boolean isPossiblyActive() {
      return this != MISSING && this != STOPPED;
    }
  }

  /** Pacemaker's recovery classes. */
  public enum Recovery {
    /** Soft: it may run on the same node again. */
    HERE,
    /** Hard: it cannot run on this node. */
    ELSEWHERE,
    /** Fatal: it cannot run on any node. */
    NOWHERE
  }
}
