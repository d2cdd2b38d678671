package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds failed probes. A probe is a single check of whether a resource already runs on a host. If
 * the check cannot tell, the resource may be active there, so it is blocked and starts nowhere
 * else.
 *
 * <p>See {@code docs/design/agents.md#a-probe-that-cannot-tell}.
 */
public final class FailedProbes {
  private FailedProbes() {}

  /**
   * Returns the failure of a probe (the check of whether a resource already runs on a host) for any
   * copy of the resource, or null if no probe has failed. {@code states} are those of one node.
   */
  public static @Nullable Failure find(SortedMap<String, ResourceState> states, String resource) {
    for (Map.Entry<String, ResourceState> state : states.tailMap(resource).entrySet()) {
      if (!state.getKey().startsWith(resource)) {
        break;
      }
      Failure failure = state.getValue().failedProbe();
      if (failure != null && InstanceName.resource(state.getKey()).equals(resource)) {
        return failure;
      }
    }
    return null;
  }

  /**
   * Returns the advice for an administrator when a resource cannot start anywhere, because the
   * check of whether it already runs on a node has failed.
   */
  public static String remedy(String resource, String node) {
    return ("correct that on %1$s, or with pk resource update %2$s; the node probes again by itself."
            + " Or end the node, stop %2$s on its host, and run pk fence confirm %1$s")
        .formatted(node, resource);
  }
}
