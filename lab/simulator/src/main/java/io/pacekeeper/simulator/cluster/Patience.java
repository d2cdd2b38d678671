package io.pacekeeper.simulator.cluster;

import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;

/**
 * How long a judge waits for a cluster to come right. The role of a primary may wait five minutes
 * for an absent instance, so the judge then allows that much more, once. {@code
 * PrimaryPropertiesTest} checks whether the role waits with good reason.
 */
public final class Patience {
  private static final Duration ROLE_WAITS = Duration.ofMinutes(5);

  private final SimulatedCluster cluster;
  private long endNanos;
  private boolean extended;

  public Patience(SimulatedCluster cluster, Duration atMost) {
    this.cluster = cluster;
    this.endNanos = cluster.nanos() + atMost.toNanos();
  }

  public boolean isOver() {
    if (cluster.nanos() >= endNanos && !extended && roleMayWait()) {
      extended = true;
      endNanos += ROLE_WAITS.toNanos();
    }
    return cluster.nanos() >= endNanos;
  }

  private boolean roleMayWait() {
    Stored stored = cluster.store().read(DocumentKey.DIRECTIVES);
    DirectivesDocument directives = stored == null ? null : stored.as(DirectivesDocument.class);
    return directives != null && directives.replicaScores().stream().anyMatch(Patience::mayWait);
  }

  private static boolean mayWait(ReplicaScores known) {
    return !known.hasWaitedEnough()
        && (known.vacancy() != null
            || known.absent().stream().anyMatch(absent -> absent.score() != null));
  }
}
