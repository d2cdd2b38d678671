package io.pacekeeper.runtime;

import io.pacekeeper.api.internal.ToolApi;

/** The refusal to start a leaving node. Unlike a closed node, that node can be started later. */
@ToolApi
public final class StillLeavingException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /** Creates the refusal for the node with this name. */
  public StillLeavingException(String node) {
    super(node + " is leaving: start it again when leave() has completed");
  }
}
