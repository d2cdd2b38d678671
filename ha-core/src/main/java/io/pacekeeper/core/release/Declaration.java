package io.pacekeeper.core.release;

import io.pacekeeper.core.document.DeclaredDocument;
import org.jspecify.annotations.Nullable;

/**
 * What a node has declared last, and whether the node runs.
 *
 * @param document its declarations, or null if they are unknown
 * @param mayBeActive whether something may be active there, so that it may have to be fenced
 */
public record Declaration(
    @Nullable DeclaredDocument document, Presence presence, boolean mayBeActive) {

  /** Whether a node runs. */
  public enum Presence {
    /** It takes part. */
    UP,
    /** It takes part, but may run nothing, as in standby. */
    IDLE,
    /** It is down, and may be restarting. */
    AWAY,
    /** It has been down for longer than a restart takes. */
    LOST
  }

  /** Returns that of a node that takes part. */
  public static Declaration ofRunning(@Nullable DeclaredDocument document) {
    return new Declaration(document, Presence.UP, true);
  }
}
