package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.problem;

import io.pacekeeper.store.StoreSettings;
import java.util.List;

/**
 * Reports a cluster that has only one node online, and so cannot fail over. {@code pk status} may
 * show no warning for such a cluster, because the cluster forgets nodes that have shut down, and so
 * does not miss them.
 */
final class FailoverChecks {
  private FailoverChecks() {}

  static List<Finding> of(List<Member> members, StoreSettings settings) {
    if (members.size() != 1 || settings.provider().isStandalone()) {
      return List.of();
    }
    return List.of(
        problem(
                "failover",
                "it is the only node that is online, so nothing takes over if it fails",
                "start a second node, on another host")
            .about(members.get(0).name()));
  }
}
