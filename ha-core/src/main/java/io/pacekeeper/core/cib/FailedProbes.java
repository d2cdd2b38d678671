package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Finds the probes that could not tell whether a resource runs, and so block it. */
public final class FailedProbes {
  private FailedProbes() {}

  /** Returns such a failure of any instance of a resource in the states of a node, or null. */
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

  /** Returns what ends the block. */
  public static String remedy(String resource, String node) {
    return ("correct that on %1$s, or with pk resource update %2$s; the node probes again by itself."
            + " Or end the node, stop %2$s on its host, and run pk fence confirm %1$s")
        .formatted(node, resource);
  }
}
