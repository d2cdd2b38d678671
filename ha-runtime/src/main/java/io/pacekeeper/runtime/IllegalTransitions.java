package io.pacekeeper.runtime;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.runtime.log.BackgroundLog;

/**
 * Reports that a node has changed its phase in a way that {@code NodeLifecycle} does not allow. The
 * mistake could be in the list of legal transitions, so it must not stop any services. Only the
 * simulator and the core's tests throw instead.
 */
@ToolApi
public final class IllegalTransitions {
  private static final BackgroundLog LOG = new BackgroundLog(IllegalTransitions.class);

  private IllegalTransitions() {}

  /** Logs a transition with the stack trace that has led to it. */
  public static void log(String description) {
    LOG.error(
        "{}: the node goes on, but please report this bug of Pacekeeper with this stack trace",
        description,
        new AssertionError(description));
  }
}
