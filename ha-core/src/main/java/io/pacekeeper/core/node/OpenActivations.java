package io.pacekeeper.core.node;

import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.activations.ActivationLog.Stamp;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Completes a node's activation log with the activations whose end the node has not reported. A
 * lost node's resources certainly ran until its last renewal of the lease, and may have run until
 * it was confirmed dead.
 *
 * <p>A lease has no timestamp, because the DC would then have to process each renewal as a change.
 * So the time of the last renewal is estimated from the lease's version, which counts the renewals.
 * For example, the node wrote its last report at 12:00, and renewed its lease three more times. The
 * first of these renewals may have come at once, so the estimate is two renewal intervals after
 * 12:00. A reconnection can make the estimate one interval too late.
 */
public final class OpenActivations {
  private final Documents documents;
  private final String node;
  private final ReportDocument report;
  private final ActivationLog log;
  private final Stamp stamp;
  private final Instant now;

  private final ListMultimap<String, LoggedActivation> logged;
  private final List<LoggedActivation> activations;

  private OpenActivations(
      Documents documents,
      String node,
      ReportDocument report,
      ActivationLog log,
      Stamp stamp,
      Instant now) {
    this.documents = documents;
    this.node = node;
    this.report = report;
    this.log = log;
    this.stamp = stamp;
    this.now = now;
    this.activations = new ArrayList<>(log.activations());
    this.logged = Multimaps.index(log.activations(), LoggedActivation::resource);
  }

  /**
   * Returns all that is known to have run on a node, or null if its report has no log.
   *
   * @param lost whether the incarnation that wrote the report is gone or cut off
   * @param now where runs end that may still last
   */
  public static @Nullable ActivationLog close(
      Documents documents, String node, boolean lost, Instant now) {
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    ActivationLog log = report == null ? null : report.log();
    Stamp stamp = log == null ? null : log.stamp();
    if (report == null || log == null) {
      return null;
    }
    if (stamp == null) {
      return withLeftRunning(report, log, log.activations(), now);
    }
    OpenActivations open = new OpenActivations(documents, node, report, log, stamp, now);
    if (lost) {
      open.addLost();
    } else {
      open.addLiving();
    }
    return withLeftRunning(report, log, open.activations, now);
  }

  private static ActivationLog withLeftRunning(
      ReportDocument report, ActivationLog log, List<LoggedActivation> known, Instant now) {
    List<LoggedActivation> all = new ArrayList<>(known);
    report
        .probes()
        .leftRunning()
        .forEach(id -> all.add(LoggedActivation.possible(id, Instant.EPOCH, now)));
    return new ActivationLog(
        log.begun(), log.completeFrom(), log.servicesCompleteFrom(), all, log.leaseStops(), null);
  }

  private void addLiving() {
    report
        .resources()
        .forEach((id, state) -> {
          if (state.phase() == Phase.BLOCKED || isUnlogged(id, state)) {
            add(id, state, now, now);
          }
        });
  }

  private void addLost() {
    Stored stored = documents.get(DocumentKey.lease(node));
    LeaseDocument read = stored == null ? null : stored.as(LeaseDocument.class);
    LeaseDocument lease =
        read != null && read.incarnation().equals(report.incarnation()) ? read : null;
    Confirmation process = confirmation(Scope.PROCESS);
    Instant dead = process == null ? now : process.at();
    Instant alive =
        stored == null || lease == null ? stamp.at() : lastRenewal(stored.version(), lease, dead);
    // A node stops nothing by itself in the first half of its lease.
    boolean ranUntilDeath =
        lease != null
            && process != null
            && process.means() == Means.COMPANION
            && !process.isBySuccessor()
            && dead.isBefore(alive.plus(lease.length().dividedBy(2)));
    Instant until = ranUntilDeath ? dead : alive;
    Confirmation host = confirmation(Scope.HOST);
    Instant off = host == null ? now : host.at();
    states(documents, node, report)
        .forEach((id, ordered) -> {
          boolean outlives = report.probes().results().containsKey(InstanceName.resource(id));
          Instant over = outlives ? off : dead;
          ResourceState reported = report.resources().getOrDefault(id, ResourceState.STOPPED);
          if (reported.phase() == Phase.BLOCKED || isUnlogged(id, reported)) {
            add(id, reported, until, over);
          } else if (ordered.phase().isPossiblyActive()) {
            // The node would have reported a start that ended earlier.
            activations.add(LoggedActivation.possible(id, alive, over));
          }
        });
  }

  /** Returns the reported states, with what was ordered since. */
  static Map<String, ResourceState> states(
      Documents documents, String node, ReportDocument report) {
    OrdersDocument orders = documents.get(DocumentKey.orders(node), OrdersDocument.class);
    return orders != null
            && orders.incarnation().equals(report.incarnation())
            && orders.number().compareTo(report.consumed()) > 0
        ? orders.unreported(report.resources())
        : report.resources();
  }

  private void add(String id, ResourceState state, Instant alive, Instant over) {
    Instant since = state.since();
    if (state.phase() == Phase.BLOCKED) {
      LoggedActivation last = Iterables.getLast(logged.get(id), null);
      activations.add(
          LoggedActivation.possible(id, last == null ? Instant.EPOCH : last.until(), over));
    } else if (since != null && state.phase() == Phase.STARTED) {
      activations.add(new LoggedActivation(id, since, alive, over));
    } else if (since != null && !since.isBefore(log.completeFrom())) {
      // A node does not report when a stop begins, only that it is to come.
      activations.add(new LoggedActivation(id, since, stamp.at(), over));
    } else {
      activations.add(LoggedActivation.possible(id, Instant.EPOCH, over));
    }
  }

  /** Returns whether a resource has started, and the log does not have the end of that run. */
  private boolean isUnlogged(String id, ResourceState state) {
    return state.since() != null
        && state.phase().isPossiblyActive()
        && logged.get(id).stream().noneMatch(activation -> activation.from().equals(state.since()));
  }

  /** Estimates when the lease was last renewed, and rather too early than too late. */
  private Instant lastRenewal(int version, LeaseDocument lease, Instant dead) {
    int byOthers =
        (lease.state() == LeaseDocument.State.HELD ? 0 : 1)
            + (lease.host() == LeaseDocument.Host.UNKNOWN ? 0 : 1);
    // The first renewal may have followed the report at once.
    long renewals = Math.max(0, (long) version - stamp.leaseVersion() - byOthers - 1);
    Duration lived = stamp.renewEvery().multipliedBy(renewals);
    return lived.compareTo(Duration.between(stamp.at(), dead)) < 0 ? stamp.at().plus(lived) : dead;
  }

  private @Nullable Confirmation confirmation(Scope scope) {
    FencingDocument fencing = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return fencing == null
        ? null
        : fencing.confirmations().stream()
            .filter(one -> one.incarnation().equals(report.incarnation()))
            .filter(one -> one.means().confirms(scope))
            .min(Comparator.comparing(Confirmation::at))
            .orElse(null);
  }
}
