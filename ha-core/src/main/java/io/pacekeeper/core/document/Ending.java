package io.pacekeeper.core.document;

/** How a change has ended. Every tool shows this verdict, and none judges on its own. */
public enum Ending {
  /** The request has taken effect, as far as the caller has asked to wait for that. */
  DONE,
  /** The request was not accepted, and nothing has changed. */
  REFUSED,
  /** The request has not had the wanted effect, and waiting longer would not help. */
  FAILED,
  /** The caller has stopped waiting. The request stays in force, and the cluster goes on. */
  UNFINISHED,
  /** The store was lost after the request was, or may have been, stored. */
  UNKNOWN
}
