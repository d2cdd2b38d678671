package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LeaseStop;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.controller.resources.LocalResources.End;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.node.OpenActivations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a log of when resources started and stopped on this node, for the web page's timeline and
 * the cluster's history. The log is stored in the node's reports to the DC, which are written
 * anyway, so it never causes a write of its own. When the node joins again, it continues the log of
 * its last report.
 */
public final class ActivationRecorder {
  /** How many resources are named in an entry about the lease. */
  private static final int NAMED = 10;

  private final String node;
  private final Collection<LocalResource> services;
  private final List<LoggedActivation> activations = new ArrayList<>();
  private final List<LeaseStop> leaseStops = new ArrayList<>();
  private @Nullable Instant begun;
  private Instant completeFrom = Instant.EPOCH;
  private Instant servicesCompleteFrom = Instant.EPOCH;

  ActivationRecorder(String node, Collection<LocalResource> services) {
    this.node = node;
    this.services = services;
  }

  /** Takes over the log of another JVM of this node, whose report is about to be replaced. */
  public void join(NodeIdentity self, Documents documents, NodeLifecycle lifecycle, Instant now) {
    ReportDocument former = documents.get(self.reportKey, ReportDocument.class);
    if (former != null && lifecycle.hasLived(former.incarnation())) {
      return;
    }
    ActivationLog log = OpenActivations.close(documents, node, true, now);
    if (log != null) {
      set(log.bounded());
    } else if (documents.has(self.reportKey) || hasLostItsReport(self, documents)) {
      completeFrom = now;
      servicesCompleteFrom = now;
    }
  }

  /** The report of a node that was forgotten is gone, too, but the history has its log. */
  private static boolean hasLostItsReport(NodeIdentity self, Documents documents) {
    LeaseDocument lease = documents.get(self.leaseKey, LeaseDocument.class);
    return documents.has(self.leaseKey)
        && (lease == null || lease.host() != LeaseDocument.Host.OFF);
  }

  /** A start has succeeded. */
  void started(LocalResource service, Instant now) {
    ended(service, now);
    service.unlogged.begin(now);
  }

  /** A stop begins, or the resource has failed. */
  void ended(LocalResource service, Instant now) {
    Instant since = service.unlogged.end(now);
    if (since != null) {
      add(new LoggedActivation(service.id, since, now, now));
    }
  }

  /** A stop has succeeded. If an earlier one has failed, the resource may have run until now. */
  void stopped(LocalResource service, Instant now) {
    Instant unsure = service.unlogged.stopped();
    if (unsure != null) {
      add(LoggedActivation.possible(service.id, unsure, now));
    }
  }

  /** A probe shows that the resource may have run on this host, and nobody knows since when. */
  void foundLate(LocalResource service, Instant now) {
    add(LoggedActivation.possible(service.id, Instant.EPOCH, now));
  }

  private void add(LoggedActivation activation) {
    activations.add(activation);
    if (activations.size() >= 2 * ActivationLog.MAX_ACTIVATIONS) {
      log(activation.over());
    }
  }

  /** The node is about to end its resources because of its lease. */
  public void leaseEnds(String reason, Function<LocalResource, End> ends, Instant now) {
    List<String> stopped = new ArrayList<>();
    List<String> demoted = new ArrayList<>();
    for (LocalResource service : services) {
      boolean affected =
          service.isPossiblyActive()
              && service.orders.stopReason() == null
              && service.phase() != Phase.BLOCKED
              && (service.phase() != Phase.STOPPED || service.isStarting());
      End end = affected ? ends.apply(service) : End.NONE;
      if (end == End.STOPPED) {
        stopped.add(service.id);
      } else if (end == End.DEMOTED
          && service.isPromoted()
          && service.orders.demoteReason() == null) {
        demoted.add(service.id);
      }
    }
    List<String> deeds = new ArrayList<>();
    describe("stops", stopped, deeds);
    describe("demotes", demoted, deeds);
    if (!deeds.isEmpty()) {
      leaseStops.add(new LeaseStop(now, node + " " + String.join(" and ", deeds) + ": " + reason));
      log(now);
    }
  }

  private static void describe(String verb, List<String> resources, List<String> deeds) {
    if (!resources.isEmpty()) {
      int more = resources.size() - NAMED;
      deeds.add(
          "%s %s%s"
              .formatted(
                  verb,
                  String.join(", ", resources.subList(0, Math.min(NAMED, resources.size()))),
                  more > 0 ? " and " + more + " more" : ""));
    }
  }

  /** Returns the log, without a stamp, and forgets what is beyond its bounds. */
  public ActivationLog log(Instant now) {
    // After a clock was far ahead, the log would count as incomplete until that time.
    Instant complete = completeFrom.isAfter(now) ? now : completeFrom;
    ActivationLog log =
        new ActivationLog(
                begun == null ? now : begun,
                complete,
                servicesCompleteFrom,
                activations,
                leaseStops,
                null)
            .bounded();
    set(log);
    return log;
  }

  private void set(ActivationLog log) {
    begun = log.begun();
    completeFrom = log.completeFrom();
    servicesCompleteFrom = log.servicesCompleteFrom();
    activations.clear();
    activations.addAll(log.activations());
    leaseStops.clear();
    leaseStops.addAll(log.leaseStops());
  }
}
