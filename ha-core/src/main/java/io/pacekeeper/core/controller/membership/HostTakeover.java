package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.node.EarlierReadings;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.node.NodeReading;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may join although its former incarnation may have left resources running.
 * Joining replaces the report that names them. So the node must be on the same host, and probe all
 * of them.
 */
final class HostTakeover {
  private final NodeContext self;
  private @Nullable LeaseObservation stopping;
  private long wakeAtNanos = Long.MAX_VALUE;

  HostTakeover(NodeContext self) {
    this.self = self;
  }

  /** Returns why the node has to wait, or null if it may join with these probes. */
  @Nullable String obstacle(@Nullable Stored stored, Probes own, Moment now) {
    SortedSet<String> left =
        NodeReading.of(
                self.documents,
                self.node(),
                self.config(),
                self.effective().definitions().keySet(),
                EarlierReadings.NONE)
            .revoked(self.documents, self.node(), self.config())
            .leftovers();
    if (left.isEmpty()) {
      return null;
    }
    String names = String.join(", ", left);
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (lease != null && lease.host() == LeaseDocument.Host.STOPPING) {
      stopping = LeaseObservation.of(stopping, stored, lease.length(), now.nanos());
      long until =
          stopping.sinceNanos() + ExternalStates.stopTime(left, self::definition).toNanos();
      if (now.nanos() - until < 0) {
        wakeAtNanos = until;
        return "the companion of its former JVM is stopping " + names;
      }
    }
    ReportDocument former = self.documents.get(self.reportKey, ReportDocument.class);
    boolean sameHost =
        (lease != null && self.lived.contains(lease.incarnation()))
            || (former != null && former.probes().host().equals(own.host()));
    return sameHost && left.stream().allMatch(id -> own.results().get(id) == Probe.PENDING)
        ? null
        : "its former JVM may have left %s running%s, and this JVM cannot check that: stop it there, then run pk fence confirm %s"
            .formatted(
                names, former == null ? "" : " on host " + former.probes().host(), self.node());
  }

  void forgetWait() {
    wakeAtNanos = Long.MAX_VALUE;
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
