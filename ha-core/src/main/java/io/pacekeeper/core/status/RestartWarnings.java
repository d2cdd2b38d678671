package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.OlderClusters;
import io.pacekeeper.core.cib.RestartRequests;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import java.time.Instant;
import java.util.List;

/**
 * Names the resources that a restart has disabled. Nobody wants them to be stopped, and they stay
 * so for minutes if a caller dies who has to end the restart.
 */
final class RestartWarnings {
  private RestartWarnings() {}

  static void addTo(
      Warnings warnings, ConfigDocument config, DirectivesDocument directives, Instant now) {
    directives
        .stopped()
        .forEach(
            (id, claims) -> {
              if (claims.stream().anyMatch(Claim::isOfRestart)) {
                List<Claim> holding =
                    Claim.holding(GroupSettings.of(config).claims(directives.stopped(), id), now);
                // With another claim, somebody does want it to be stopped.
                if (holding.size() == 1 && holding.get(0).isOfRestart()) {
                  warnings.add(Warning.Kind.RESOURCE, null, text(config, id, holding.get(0)));
                }
              }
            });
  }

  private static String text(ConfigDocument config, String id, Claim claim) {
    if (RestartRequests.isRequest(claim) && config.featureSet() >= OlderClusters.RESTARTS) {
      return "%s is being stopped for a %s; the cluster then starts it again"
          .formatted(id, claim.owner());
    }
    return "%s is being stopped for a %s; if that command has died, run pk resource enable %1$s %3$s"
        .formatted(id, claim.owner(), claim.ownerOption());
  }
}
