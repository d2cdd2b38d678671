package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The pauses and disables of resources and groups that the cluster has dropped.
 *
 * <p>Suppose that Ann pauses {@code report}, and deploys it as {@code summary}. Her claim stays,
 * because she may have paused a harmful job. But nobody thinks of it in a rollback, so the DC marks
 * it as {@linkplain Claim#outlived outlived} while {@code report} is gone, and the status warns if
 * {@code report} returns.
 *
 * <p>See {@code docs/design/deployments.md#a-pause-outlives-its-resource}.
 */
public final class DroppedStops {
  private DroppedStops() {}

  /** Returns the claims by the name that they stop. Those of a restart end by themselves. */
  public static SortedMap<String, List<Claim>> of(
      ConfigDocument config, DirectivesDocument directives) {
    SortedMap<String, List<Claim>> dropped = new TreeMap<>(directives.stopped());
    dropped.values().removeIf(claims -> claims.stream().allMatch(Claim::isOfRestart));
    config
        .applications()
        .values()
        .forEach(one -> dropped.keySet().removeIf(id -> one.resources().containsKey(id)));
    if (!dropped.isEmpty()) {
      Set<String> groups = GroupSettings.of(config).names();
      dropped.keySet().removeIf(groups::contains);
    }
    return dropped;
  }

  /** Returns the directives in which all these claims are marked. */
  public static DirectivesDocument marked(ConfigDocument config, DirectivesDocument directives) {
    SortedMap<String, List<Claim>> stopped = new TreeMap<>(directives.stopped());
    of(config, directives)
        .forEach(
            (name, claims) -> stopped.put(name, claims.stream().map(Claim::asOutlived).toList()));
    return directives.withStopped(stopped);
  }
}
