package io.pacekeeper.store;

import io.pacekeeper.api.HaException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the cluster that a tool means among those of a store. */
public final class ClusterNames {
  private ClusterNames() {}

  /**
   * Returns the named cluster, or else the only one.
   *
   * @param store names the store in messages
   * @param elsewhere says where else to look, if the store has no cluster at all
   * @throws HaException if there is no such cluster
   */
  public static String choose(
      @Nullable String name, List<String> clusters, String store, String elsewhere) {
    String all = String.join(", ", clusters);
    if (name != null && !clusters.contains(name)) {
      throw new HaException(
          "unknown cluster %s in %s%s"
              .formatted(
                  name,
                  store,
                  all.isEmpty()
                      ? ": there are no clusters; " + elsewhere
                      : "; known clusters: " + all));
    } else if (name == null && clusters.size() != 1) {
      throw new HaException(
          all.isEmpty()
              ? "no cluster was found in " + store + ": " + elsewhere
              : "several clusters were found in " + store + ": name one of " + all);
    }
    return name == null ? clusters.get(0) : name;
  }
}
