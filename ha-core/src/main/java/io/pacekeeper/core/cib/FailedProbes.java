package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the probes that could not tell whether a resource runs. Such a probe blocks the resource,
 * which may be active on the probed host.
 */
public final class FailedProbes {
  private FailedProbes() {}

  /**
   * Returns the failure of a probe of any instance of the resource, from the resource states of one
   * node, or null if no probe has failed.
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
   * Returns the advice for an administrator on how to unblock a resource whose probe has failed on
   * a node.
   */
  public static String remedy(String resource, String node) {
    return ("correct that on %1$s, or with pk resource update %2$s; the node probes again by itself."
            + " Or end the node, stop %2$s on its host, and run pk fence confirm %1$s")
        .formatted(node, resource);
  }
}
