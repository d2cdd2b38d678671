package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.Drain;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Notices;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.lease.HeldLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the cluster. The node asks the DC to move its resources away. It stops a resource itself
 * if the DC will not move it, or has not moved it by the drain timeout. When every operation has
 * returned, one transaction releases the lease, deletes the member document and writes the last
 * report. If resources of external agents are left running, that report names them.
 *
 * <p>If a stop fails, the node halts the JVM. If a resource's callback has called {@code
 * System.exit}, that callback never returns, so the resource cannot be stopped. The node then keeps
 * its lease and waits for the JVM to exit.
 *
 * <p>A node leaves when its application or an administrator asks for that. In the second case the
 * JVM keeps running, and waits until it may join again.
 *
 * <p>See {@code docs/design/lease.md}.
 */
public final class Leaving {
  /**
   * A node with more resources than this looks at them all only now and then, not after each stop.
   */
  private static final int MANY = 100;

  private static final long ENDS_NANOS = Duration.ofSeconds(3).toNanos();

  private static final long LOOK_EVERY = Duration.ofMillis(200).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final Notices notices;
  private final LocalResources services;
  private final Reporter reporter;
  private final Joining joining;
  private final PlannedLeave planned;
  private long drainUntilNanos;

  /** When it stops what is left. The cluster moves what a run needs only after that run. */
  private long stopAllAtNanos;

  private long lookAtNanos = Long.MAX_VALUE;
  private long releaseUntilNanos;
  private boolean underWay;
  private boolean deciding;
  private boolean switching;
  private boolean stopping;
  private boolean halting;
  private boolean told;
  private @Nullable Long endsUntilNanos;

  /** Until when the JVM has to end after {@code System.exit}; null if nothing waits for that. */
  private @Nullable Long exitUntilNanos;

  /** Why an administrator does not want this node to take part; null if one does. */
  private @Nullable String unwantedReason;

  public Leaving(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      Notices notices,
      LocalResources services,
      Reporter reporter,
      Joining joining) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.notices = notices;
    this.services = services;
    this.reporter = reporter;
    this.joining = joining;
    this.planned = new PlannedLeave(self, documents, reads, lifecycle, services, reporter);
  }

  /**
   * Begins or continues to leave the cluster, if the node has been asked to leave.
   *
   * @param deciding whether this node is the DC and waits for a decision of the scheduler. The node
   *     then stays, because the next DC would have to compute that decision again
   * @param switching whether this node is power-cycling another host with a fencing device. The
   *     node then hands over its services, but stays until the reboot has ended or the drain
   *     timeout is over, so that the host is not left off
   */
  public void advance(
      Moment now, LocalResources.Conditions given, boolean deciding, boolean switching) {
    this.switching = switching;
    this.deciding = deciding;
    planned.advance(now);
    if (lifecycle.phase() == NodeLifecycle.Phase.JOINED) {
      Admission admission = Admission.of(self, documents, lifecycle);
      unwantedReason = admission.isGranted() ? null : "it " + admission.waitsFor();
    }
    String reason = lifecycle.leaveReason() != null ? lifecycle.leaveReason() : unwantedReason;
    if (reason == null) {
      return;
    }
    switch (lifecycle.phase()) {
      case JOINING, WAITING -> {
        if (lifecycle.leaveReason() != null && !joining.isUnderWay() && !awaitsEnds(now)) {
          finish(reason);
          warnOfDevice();
        }
      }
      case LOST -> {
        if (lifecycle.leaveReason() != null && !services.isArmed() && !awaitsEnds(now)) {
          finish(reason + "; its lease was lost before");
          warnOfDevice();
        }
      }
      case JOINED -> begin(now);
      default -> {
        // Leaving already, or gone.
      }
    }
    if (lifecycle.phase() == NodeLifecycle.Phase.LEAVING) {
      leave(reason, now, given);
    }
  }

  /**
   * Returns whether it stays to store the ends of runs, which a successor would take for crashed.
   * It does so until the drain timeout, and at least for a moment.
   */
  private boolean awaitsEnds(Moment now) {
    if (!services.graces().hasUnsavedEnds()) {
      endsUntilNanos = null;
      return false;
    }
    if (endsUntilNanos == null) {
      long drainLeft =
          lifecycle.phase() == NodeLifecycle.Phase.LEAVING ? drainUntilNanos - now.nanos() : 0;
      endsUntilNanos = now.nanos() + Math.max(ENDS_NANOS, drainLeft);
    }
    return now.nanos() - endsUntilNanos < 0;
  }

  /** Returns whether the application has waited for the leave for the whole drain timeout. */
  public boolean isOverdue(Moment now) {
    return lifecycle.phase() == NodeLifecycle.Phase.LEAVING
        && lifecycle.leaveReason() != null
        && now.nanos() - drainUntilNanos >= 0;
  }

  /** The node has taken in its orders, and has not begun them yet. */
  public void ordersTaken() {
    if (lifecycle.phase() == NodeLifecycle.Phase.LEAVING) {
      planned.dropOrders();
    }
  }

  private void begin(Moment now) {
    lifecycle.enter(NodeLifecycle.Phase.LEAVING);
    planned.begin(now);
    told = false;
    lookAtNanos = Long.MAX_VALUE;
    exitUntilNanos = null;
    drainUntilNanos = now.nanos() + self.options.settings().timing().drainTimeout().toNanos();
    stopAllAtNanos =
        drainUntilNanos + services.jobs().longestTiedStop(documents.effective()).toNanos();
    // If the store cannot be reached for that long, the lease is left to expire.
    releaseUntilNanos = drainUntilNanos + self.options.lease().length().toNanos();
  }

  private void leave(String reason, Moment now, LocalResources.Conditions given) {
    HeldLease lease = lifecycle.lease();
    boolean drained = services.kept().areAllThatRuns() && services.isQuiet();
    if (stopping && now.nanos() - drainUntilNanos > 0) {
      // A stop may outlast the drain timeout, and must not use up the time for the release.
      releaseUntilNanos = now.nanos() + self.options.lease().length().toNanos();
    }
    stopping = !drained && !lifecycle.isReleasing();
    if (lookAtNanos == Long.MAX_VALUE || now.nanos() - lookAtNanos >= 0) {
      lookAtNanos = Long.MAX_VALUE;
      if (!drained) {
        drain(now, given);
      }
    }
    boolean stays =
        now.nanos() - drainUntilNanos < 0 && (isNeededAsDc() || holdsState() || switching);
    if ((!drained || stays || awaitsEnds(now)) && !lifecycle.isReleasing()) {
      return;
    }
    Stored stored = documents.get(self.leaseKey);
    LeaseDocument read = stored == null ? null : stored.as(LeaseDocument.class);
    if (lifecycle.isReleasing() && read != null && read.state() == LeaseDocument.State.RELEASED) {
      finish(reason);
    } else if (now.nanos() - releaseUntilNanos >= 0 || isOver(lease, now)) {
      services.kept().letGo(now);
      finish(reason + "; its lease could not be released and will expire");
      warnOfDevice();
    } else if (lease != null
        && reads.isConnected()
        && reads.hasRead()
        && !underWay
        && lease.sentNanos() == null
        && reporter.isIdle()
        && stored != null
        && lease.document().equals(stored.document())) {
      release(lease, stored, reason, now);
    }
  }

  /** Returns whether the DC has yet to take the state of a resource from this node's report. */
  private boolean holdsState() {
    return !services.handovers().isEmpty() && !isDcUnableToDecide();
  }

  /** Returns whether the DC says that it cannot decide, so that it moves nothing. */
  private boolean isDcUnableToDecide() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || term.incarnation().equals(lifecycle.incarnation())) {
      return notices.decisionProblem() != null;
    }
    MemberDocument dc = documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    return dc != null && dc.incarnation().equals(term.incarnation()) && dc.leftAlone().everything();
  }

  private boolean isFrozen(ResourceDefinition one) {
    return !one.constraints().tickets().isEmpty()
        && Tickets.freezing(one, services.isPromoted(one.id()), documents.effective().tickets())
            != null;
  }

  /** Waits for what the cluster moves away, and stops the rest. */
  private void drain(Moment now, LocalResources.Conditions given) {
    boolean hearsNoOrders = lifecycle.hasPromises(now) && !lifecycle.leaseAllowsStarts(now);
    Drain drain =
        services.drain(
            documents.effective().graph(),
            given.withLeftAlone(one -> hearsNoOrders || isDcUnableToDecide() || isFrozen(one)));
    if (drain.moves().size() > MANY) {
      lookAtNanos = now.nanos() + LOOK_EVERY;
    }
    if (!told && !drain.plan().isEmpty()) {
      told = true;
      out.publish(new ClusterEvent.Leaving(self.node(), drain.plan()));
    }

    if (now.nanos() - stopAllAtNanos >= 0) {
      services.stopAll("the node is leaving and was not drained in time");
    } else {
      services.stop(drain.ready(), "the node is leaving, and the cluster leaves it alone");
    }
    haltIfGivenUp();
    if (!drain.exits().isEmpty() && drain.moves().isEmpty() && drain.stops().isEmpty()) {
      awaitExit(drain.exits(), now, given);
    }
  }

  /**
   * Lets the JVM end, which ends the last resources. That may take as long as their stops: if it
   * takes longer, the JVM is halted.
   */
  private void awaitExit(List<String> resources, Moment now, LocalResources.Conditions given) {
    String names = String.join(", ", resources);
    Long until = exitUntilNanos;
    if (until == null) {
      exitUntilNanos = now.nanos() + services.maxStop(resources, given).toNanos();
      out.publish(new ClusterEvent.Exiting(self.node(), names));
    } else if (now.nanos() - until >= 0) {
      halt("a callback of " + names + " has called System.exit, but the JVM did not end in time");
    }
  }

  /**
   * Returns whether this node has to stay because it is the DC, all other nodes are leaving, too,
   * and one of them has not stopped everything. Nobody else would order the stops. A node that does
   * not leave would take over as DC. It also stays for the decision that it is waiting for.
   */
  private boolean isNeededAsDc() {
    if (!lifecycle.isDc()) {
      return false;
    } else if (deciding) {
      return true;
    }
    boolean needed = false;
    for (Stored stored : documents.all(Kind.MEMBER)) {
      String node = stored.key().node();
      MemberDocument member = stored.as(MemberDocument.class);
      ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
      if (node.equals(self.node()) || member == null || report == null) {
        continue;
      }
      if (!report.leaving() && documents.wants(node, member)) {
        return false;
      }
      needed |=
          !report.leaving()
              || report.resources().values().stream()
                  .map(ResourceState::phase)
                  .anyMatch(ResourceState.Phase::isPossiblyActive);
    }
    return needed;
  }

  /**
   * Returns whether there is no lease to release: it is lost, or has expired without a connection.
   */
  private boolean isOver(@Nullable HeldLease lease, Moment now) {
    return lease != null
        && (lease.lost() || (!reads.isConnected() && !lifecycle.mayStayActive(now)));
  }

  /**
   * Halts the JVM if resources could not be stopped: they must not stay active after the node has
   * left.
   */
  private void haltIfGivenUp() {
    List<String> left = services.unstoppable();
    if (!left.isEmpty()) {
      halt("it is leaving, and could not stop these resources: " + String.join(", ", left));
    }
  }

  private void halt(String why) {
    if (!halting) {
      halting = true;
      out.publish(new ClusterEvent.Halting(self.node(), why));
      out.add(new Effect.Halt(why));
    }
  }

  private void release(HeldLease lease, Stored stored, String reason, Moment now) {
    services.kept().letGo(now);
    List<Transaction.Step> steps = new ArrayList<>(planned.takeSteps());
    ReportDocument last =
        new ReportDocument(lifecycle.incarnation(), services.consumed(), true, services.states())
            .sparing(NoQuorumPolicy.STOP, joining.spared())
            .with(services.external().probes());
    Stored report = documents.get(self.reportKey);
    boolean matters = !last.locked().isEmpty() || !last.probes().results().isEmpty();
    ReportDocument read = report == null ? null : report.as(ReportDocument.class);
    ActivationLog log = services.activations().log(now.wall());
    if (matters) {
      // The report is written first, so that locks and probes are known when the lease is released.
      steps.add(Transaction.write(self.reportKey, report, last.withLog(log)));
    } else if (read != null && read.resources().size() <= ActivationLog.MAX_ACTIVATIONS) {
      // The states stay, because they tell the DC what a plan has moved. Many would delay the plan.
      steps.add(Transaction.write(self.reportKey, report, read.withLog(log)));
    }
    LeaseDocument released = services.kept().released(lease.document());
    steps.add(new Transaction.Set(self.leaseKey, stored.version(), released));
    Stored member = documents.get(self.memberKey);
    MemberDocument shown = member == null ? null : member.as(MemberDocument.class);
    if (member != null && shown != null && shown.incarnation().equals(lifecycle.incarnation())) {
      steps.add(new Transaction.Delete(DocumentKey.member(self.node()), member.version()));
    }
    if (lifecycle.leaveReason() == null) {
      steps.addAll(joining.showing(now));
    }
    lifecycle.setReleasing(true);
    underWay = true;
    String life = lifecycle.incarnation();
    out.commit(
        steps,
        answer -> {
          underWay = false;
          if (!life.equals(lifecycle.incarnation())) {
            return; // It was given up meanwhile.
          }
          if (answer.isCommitted()) {
            finish(reason);
          } else {
            reads.waitForRead();
          }
        });
  }

  private void finish(String reason) {
    if (lifecycle.leaveReason() != null) {
      for (String end : services.graces().describeUnsavedEnds()) {
        out.publish(new ClusterEvent.Warned(self.node(), end, Warning.Kind.STORE));
      }
    }
    out.publish(new ClusterEvent.Left(self.node(), reason));
    if (lifecycle.leaveReason() != null) {
      lifecycle.enter(NodeLifecycle.Phase.FINISHED);
      out.add(new Effect.Finished(reason));
    } else {
      unwantedReason = null;
      joining.joinAgain();
    }
  }

  /** The other nodes cannot tell a JVM that has ended without a release from a frozen host. */
  private void warnOfDevice() {
    ConfigDocument config = documents.config();
    LeaseDocument lease = documents.get(self.leaseKey, LeaseDocument.class);
    if (lifecycle.phase() != NodeLifecycle.Phase.FINISHED
        || config == null
        || !FencingSetup.of(config).canFence(self.node())
        || lease == null
        || lease.state() == LeaseDocument.State.RELEASED
        || lease.state() == LeaseDocument.State.DEAD
        || !(lease.incarnation().equals(lifecycle.incarnation())
            || lifecycle.hasLived(lease.incarnation()))) {
      return;
    }
    // A confirmation would also say that the resources of agents have ended.
    boolean isClean = services.kept().released(lease).host() != LeaseDocument.Host.KEPT;
    Problem danger =
        Problem.of(
            "the cluster takes %s for lost, so a fencing device may switch its host off"
                .formatted(self.node()),
            "to prevent that, start the node again"
                + (isClean ? ", or run pk fence confirm %s --force".formatted(self.node()) : ""));
    out.publish(new ClusterEvent.Warned(self.node(), danger.text(), Warning.Kind.FENCING));
  }

  public long wakeAtNanos(Moment now) {
    if (endsUntilNanos != null && now.nanos() - endsUntilNanos < 0) {
      return WakeTimes.earlier(endsUntilNanos, now.nanos() + LOOK_EVERY);
    }
    if (lifecycle.phase() != NodeLifecycle.Phase.LEAVING) {
      return Long.MAX_VALUE;
    }
    long wake =
        now.nanos() - drainUntilNanos < 0
            ? drainUntilNanos
            : now.nanos() - releaseUntilNanos < 0 ? releaseUntilNanos : Long.MAX_VALUE;
    wake = WakeTimes.earlier(wake, WakeTimes.earlier(lookAtNanos, planned.wakeAtNanos()));
    if (now.nanos() - stopAllAtNanos < 0) {
      wake = WakeTimes.earlier(wake, stopAllAtNanos);
    }
    Long exit = exitUntilNanos;
    if (exit != null && !halting) {
      wake = WakeTimes.earlier(wake, exit);
    }
    return lifecycle.mayStayActive(now) ? WakeTimes.earlier(wake, lifecycle.untilNanos()) : wake;
  }
}
