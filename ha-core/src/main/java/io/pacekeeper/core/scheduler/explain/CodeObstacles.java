package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.core.policy.explain.Cause;
import org.jspecify.annotations.Nullable;

/** Says why a node that has the code of a resource counts as one without it. */
@FunctionalInterface
public interface CodeObstacles {
  /** For callers that do not know what the nodes declare. */
  CodeObstacles NONE = (resource, node) -> null;

  /** Returns the reason, or null if there is none but that the node has no code. */
  @Nullable Cause cause(String resource, String node);
}
