package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the requests to pause or disable a resource or group that no application declares any more.
 *
 * <p>Suppose that Ann pauses {@code report}, and then renames it to {@code summary}. Her request to
 * pause {@code report} stays, because that job may be harmful. But if a rollback later brings
 * {@code report} back, nobody would remember why it does not run. So the DC flags the request as
 * {@linkplain Claim#outlived outlived} while {@code report} is gone, and the status warns if {@code
 * report} returns.
 *
 * <p>See {@code docs/design/deployments.md#a-pause-outlives-its-resource}.
 */
public final class DroppedStops {
  private DroppedStops() {}

  /**
   * For each resource or group that is no longer declared, returns the requests that keep it
   * stopped. Leaves out a resource that is stopped only for a restart, because that request ends by
   * itself.
   */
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

  /** Returns {@code directives} with every request that {@link #of} finds flagged as outlived. */
  public static DirectivesDocument marked(ConfigDocument config, DirectivesDocument directives) {
    SortedMap<String, List<Claim>> stopped = new TreeMap<>(directives.stopped());
    of(config, directives)
        .forEach(
            (name, claims) -> stopped.put(name, claims.stream().map(Claim::asOutlived).toList()));
    return directives.withStopped(stopped);
  }
}
