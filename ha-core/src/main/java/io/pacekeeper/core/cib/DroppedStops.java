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
 * <p>Suppose that Ann pauses the job {@code report}, and a deployment then removes that job. The
 * cluster keeps her request, because the job may do harm if it runs again. If a rollback brings
 * {@code report} back much later, it is therefore still paused, and probably nobody remembers why.
 *
 * <p>So while the job is not declared, the DC sets the flag {@link Claim#outlived} on the request.
 * When the job returns, that flag makes the status warn of the old pause.
 *
 * <p>Comparing times instead would depend on clocks.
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

  /**
   * Returns a copy of {@code directives} (the administrators' requests) in which the flag {@link
   * Claim#outlived} is set on each request to stop a resource that is no longer declared. The flag
   * makes the status warn if that resource is declared again.
   */
  public static DirectivesDocument marked(ConfigDocument config, DirectivesDocument directives) {
    SortedMap<String, List<Claim>> stopped = new TreeMap<>(directives.stopped());
    of(config, directives)
        .forEach(
            (name, claims) -> stopped.put(name, claims.stream().map(Claim::asOutlived).toList()));
    return directives.withStopped(stopped);
  }
}
