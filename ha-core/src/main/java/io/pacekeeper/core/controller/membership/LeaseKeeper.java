package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResource;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.lease.HeldLease;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Renews this node's lease, stops the node's resources before the lease ends, and tells the
 * watchdog thread when to halt the JVM.
 *
 * <p>Together with {@link HeldLease}, this class implements the rules for a lease's holder:
 *
 * <ul>
 *   <li>A committed renewal extends the lease, counted from when the renewal was sent.
 *   <li>If anybody else writes the lease, this incarnation ends.
 *   <li>Everything stops before the lease ends, or the JVM halts.
 * </ul>
 *
 * <p>Each renewal also pings the threads that start and stop services, and the next renewal waits
 * for their answer. So if all these threads are stuck, the lease expires, and the services move to
 * other nodes.
 *
 * <p>See {@code docs/design/lease.md}.
 */
public final class LeaseKeeper {
  private static final String TAKEN = "its lease was taken away";

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final LocalResources services;
  private final PromiseKeeper promises;
  private final ThreadLiveness threads;
  private final PauseMessages pauses;
  private boolean wasRead;

  /** Whether to check the operation threads, because the lease was just taken. */
  private boolean checksThreads;

  private boolean ending;
  private boolean expired;
  private long createdBy;

  /**
   * When the right ended by the lease of the last step; null before the first step with a lease.
   */
  private @Nullable Long knownUntilNanos;

  /**
   * Whether the JVM may keep running after its lease has ended if all its active resources are jobs
   * that are between two runs. Normally true. False if the fencing settings demand a confirmed
   * death before those jobs start elsewhere: the JVM must then halt, so that the jobs can move.
   */
  private boolean sparesIdleJobs = true;

  private long renewAtNanos;
  private Effect.@Nullable WatchdogDeadlines deadlines;

  public LeaseKeeper(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      NodeProfile profile,
      LocalResources services,
      PromiseKeeper promises) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.profile = profile;
    this.services = services;
    this.promises = promises;
    this.threads = new ThreadLiveness(self, out, lifecycle);
    this.pauses = new PauseMessages(self, out, lifecycle);
  }

  /**
   * The lease was taken by a write that was sent at this time.
   *
   * @param document the transaction that created the lease's document: in one that was deleted and
   *     made anew the versions begin again, so that comparing them proves nothing
   */
  void taken(HeldLease lease, long document, Moment now) {
    lifecycle.setLease(lease);
    createdBy = document;
    knownUntilNanos = null;
    ending = false;
    wasRead = false;
    renewAtNanos = now.nanos() + self.options.lease().renewEvery().toNanos();
    checksThreads = true;
  }

  /** The operation threads have answered. */
  public void threadsAnswered(long question) {
    threads.answered(question);
  }

  /** Records a pause of the JVM, such as a long garbage collection, that has just ended. */
  public void paused(Duration length, Moment now) {
    pauses.paused(length.toNanos(), now);
  }

  /** Returns whether the operation threads respond. */
  boolean areThreadsAlive(Moment now) {
    return threads.areAlive(now);
  }

  /** The lease was read. */
  public void read() {
    wasRead = true;
  }

  /** Sets when the lease is to be renewed next. */
  public void renewAt(long nanos) {
    renewAtNanos = nanos;
  }

  /**
   * Returns whether the lease has expired, or nearly so, since the last call, so that observations
   * of other leases are outdated.
   */
  public boolean takeExpired() {
    boolean result = expired;
    expired = false;
    return result;
  }

  /**
   * Goes on.
   *
   * @param wentBack whether the store has lost writes, so that all nodes have to join again
   */
  public void advance(Moment now, boolean wentBack) {
    if (wentBack) {
      services.graces().askToEnd();
    }
    keep(now, wentBack);
    promises.advance(threads, now);
  }

  private void keep(Moment now, boolean wentBack) {
    if (checksThreads) {
      checksThreads = false;
      threads.ask(now);
    }
    threads.advance(now);
    HeldLease lease = lifecycle.lease();
    if (lease == null || lifecycle.leaseAllowsStarts(now) || lifecycle.hasPromises(now)) {
      // Past the lease, the end of a maintenance would arm the guard, which halts the JVM at once.
      services.kept().follow(documents);
    }
    if (lease == null) {
      return;
    }
    if (wasRead && lease.sentNanos() == null) {
      wasRead = false;
      lease = asStored(lease).observed(original(documents.get(self.leaseKey)));
      lifecycle.setLease(lease);
    }
    // A node that is back just in time must not revoke those that are a moment later.
    expired |= !lease.isValidAt(now.nanos()) || now.nanos() - lifecycle.stopAtNanos() >= 0;
    readAfterGap(lease, now);
    if (lifecycle.takesPart() && lease.lost() && !lifecycle.isReleasing()) {
      lifecycle.enter(NodeLifecycle.Phase.LOST);
      if (!wentBack && now.nanos() - lifecycle.stopAtNanos() < 0) {
        services.graces().forfeit(); // It was not cut off: somebody wants this JVM's work to end.
      }
      stopAll(now);
    } else if (lifecycle.takesPart() && now.nanos() - lifecycle.stopAtNanos() >= 0) {
      endSoon(now);
    } else {
      ending = false;
      renew(lease, now);
    }
    if (ending) {
      renew(lease, now);
    }
    if (lifecycle.phase() == NodeLifecycle.Phase.LOST) {
      services.kept().letGo(now);
    }
  }

  /** A renewal without a clear answer may have changed the witnesses and the hints, or not. */
  private HeldLease asStored(HeldLease lease) {
    LeaseDocument read = documents.get(self.leaseKey, LeaseDocument.class);
    return read != null && lifecycle.promised().mayBeStored(read.witnesses())
        ? lease.with(read.witnesses()).with(read.hints())
        : lease;
  }

  /**
   * Commands do not wait for a node that has no right to act. So a node that gets a new right reads
   * what they have forbidden meanwhile.
   */
  private void readAfterGap(HeldLease lease, Moment now) {
    Long known = knownUntilNanos;
    if (lease.isValidAt(now.nanos()) && (known == null || now.nanos() - known >= 0)) {
      reads.waitForRead();
    }
    knownUntilNanos = lease.untilNanos();
  }

  private void endSoon(Moment now) {
    boolean first = !ending;
    ending = true;
    String reason = whyItEnds(now);
    List<String> goingOn =
        first && lifecycle.leaveReason() == null ? services.graces().goingOn() : List.of();
    if (!goingOn.isEmpty()) {
      out.publish(
          new ClusterEvent.Warned(
              self.node(),
              reason
                  + ", but the runs of these jobs go on in their grace: "
                  + String.join(", ", goingOn),
              Warning.Kind.STORE));
    }
    services.endIdleUptimes();
    NoQuorumPolicy policy = policy();
    boolean active = services.hasToEnd(service -> end(service, policy, now));
    if (first && active && policy == NoQuorumPolicy.SUICIDE) {
      String why = reason + ", and no-quorum-policy is suicide";
      out.publish(new ClusterEvent.Halting(self.node(), why));
      out.add(new Effect.Halt(why));
    } else if (first && active) {
      out.publish(new ClusterEvent.LeaseEnding(self.node(), reason));
      services.activations().leaseEnds(reason, service -> end(service, policy, now), now.wall());
      services.endAll(reason, service -> end(service, policy, now));
    } else if (active) {
      services.endAll("the lease ends", service -> end(service, policy, now));
    }
  }

  private String whyItEnds(Moment now) {
    String pause = pauses.causeOfLeaseEnd();
    if (pause == null && threads.areAlive(now)) {
      return "its lease is about to end and could not be renewed" + promises.whyNotKept(now);
    }
    return "its lease is about to end and was not renewed, because "
        + (pause == null ? "no operation thread answers" : pause);
  }

  /** Returns what happens to a resource when the lease ends. */
  private LocalResources.End end(LocalResource service, NoQuorumPolicy policy, Moment now) {
    if (services.kept().contains(service) || goesOn(service, now)) {
      return LocalResources.End.NONE;
    }
    ResourceDefinition definition = stricter(service.resource);
    if (policy == NoQuorumPolicy.STOP || policy == NoQuorumPolicy.SUICIDE) {
      return LocalResources.End.STOPPED;
    }
    if (definition.isAnonymousClone() && definition.isPromotable()) {
      return LocalResources.End.DEMOTED;
    }
    return policy.spares() && !LocalResources.isExclusive(definition, service.isPromoted())
        ? LocalResources.End.NONE
        : LocalResources.End.STOPPED;
  }

  /** A node that leaves stops its jobs. Their runs still have their stop timeouts. */
  private boolean goesOn(LocalResource service, Moment now) {
    return lifecycle.leaveReason() == null
        && services.graces().goesOn(service, now.nanos() - killAtNanos());
  }

  private long killAtNanos() {
    return lifecycle.untilNanos() - self.options.lease().killBudget().toNanos();
  }

  /** Nothing may outlive the lease unless the report has told the DC so. */
  private NoQuorumPolicy policy() {
    NoQuorumPolicy policy = documents.noQuorumPolicy();
    ReportDocument report = documents.get(self.reportKey, ReportDocument.class);
    boolean told = report != null && report.noQuorumPolicy() == policy;
    return told || policy == NoQuorumPolicy.SUICIDE ? policy : NoQuorumPolicy.STOP;
  }

  /** Returns whether any resource that must not run twice is or could be active. */
  private boolean isArmed() {
    return services.isExclusivelyArmed(this::stricter, sparesIdleJobs);
  }

  /** Code that requires fencing gets it. So the DC can tell from its declaration what is spared. */
  private ResourceDefinition stricter(String id) {
    ResourceDefinition inForce = profile.definition(id);
    return inForce.requires() == Requires.FENCING
        ? inForce
        : profile.declared().getOrDefault(id, inForce);
  }

  /** Runs end, too, because the node can join again only when nothing is active. */
  private void stopAll(Moment now) {
    services.graces().askToEnd();
    String pause = pauses.causeOfLeaseEnd();
    String reason = pause == null ? TAKEN : TAKEN + " after " + pause;
    out.publish(new ClusterEvent.LeaseEnding(self.node(), reason));
    services.activations().leaseEnds(reason, services::stopUnlessKept, now.wall());
    services.stopAll(reason);
  }

  private void renew(HeldLease lease, Moment now) {
    if (!lifecycle.takesPart()
        || !reads.isConnected()
        || lifecycle.isReleasing()
        || !lease.canRenew()
        || !threads.areAlive(now)
        || now.nanos() - renewAtNanos < 0) {
      return;
    }
    renewAtNanos = now.nanos() + self.options.lease().renewEvery().toNanos();
    HeldLease next = lease.with(promises.renewing()).with(hints(now)).renewing(now.nanos());
    lifecycle.setLease(next);
    String life = lifecycle.incarnation();
    out.commit(
        List.of(new Transaction.Set(self.leaseKey, lease.version(), next.document())),
        answer -> answered(life, answer, now));
    threads.ask(now);
  }

  /** Returns the hints for a write of the lease that is about to be sent. */
  FencingHints hints(Moment now) {
    HeldLease lease = lifecycle.lease();
    // Peers ride out an outage, so a node that is missing afterwards is lost in the usual way.
    if (profile.peer() == null && (lease == null || !lease.isValidAt(now.nanos()))) {
      lifecycle.chain().beginAnew();
    }
    ConfigDocument config = documents.config();
    boolean hasDevices =
        !profile.devices().isEmpty() || (config != null && FencingSetup.hasDevices(config));
    return hasDevices
        ? new FencingHints(reads.requestedSession(), lifecycle.chain().since())
        : FencingHints.NONE;
  }

  private void answered(String life, Outbox.Answer answer, Moment sent) {
    HeldLease lease = lifecycle.lease();
    if (lease == null || !life.equals(lifecycle.incarnation())) {
      return;
    }
    if (answer.isCommitted()) {
      Stored written = original(answer.written(self.leaseKey));
      lifecycle.setLease(
          written == null ? lease.unanswered().observed(null) : lease.renewed(written.version()));
      promises.renewed(sent.nanos());
    } else {
      lifecycle.setLease(lease.unanswered());
      out.refresh(self.leaseKey);
    }
  }

  /**
   * Returns the document, or null if it was deleted and created again since this node took the
   * lease.
   */
  private @Nullable Stored original(@Nullable Stored stored) {
    return stored == null || stored.created() != createdBy ? null : stored;
  }

  /**
   * Sends the current deadlines, such as when to halt the JVM, to the watchdog thread if they have
   * changed. Called at the end of each step of the controller.
   *
   * @param hasTime whether the node would still have enough time to stop its services before its
   *     lease ends, counting any extension by its peers
   */
  public void arm(boolean hasTime) {
    // Follow a change of the fencing settings only while there is time to stop the jobs. If
    // sparesIdleJobs became false later, the deadline for stopping idle jobs could already be over,
    // and the watchdog would halt the JVM at once.
    if (hasTime && lifecycle.takesPart()) {
      sparesIdleJobs = documents.isLeaseEnough();
    }
    HeldLease lease = lifecycle.lease();
    Effect.WatchdogDeadlines told = deadlines;
    Effect.WatchdogDeadlines next;
    if (lease == null) {
      if (told == null) {
        return; // A guard that was told nothing forbids everything.
      }
      long never = told.killAtNanos() - Long.MAX_VALUE / 2;
      next = new Effect.WatchdogDeadlines(never, told.killAtNanos(), isArmed(), null);
    } else {
      long killAt = killAtNanos();
      long grace = services.shortestGraceNanos(this::stricter, sparesIdleJobs);
      boolean armed = grace != Long.MAX_VALUE;
      boolean mayBegin = lifecycle.takesPart() && !lifecycle.isReleasing() && !lease.lost();
      long never = lease.untilNanos() - Long.MAX_VALUE / 2;
      long beginUntil = mayBegin ? lifecycle.beginUntilNanos() : never;
      long stopAt = mayBegin ? lifecycle.stopAtNanos() : never;
      next =
          new Effect.WatchdogDeadlines(
              beginUntil,
              killAt,
              armed,
              lifecycle.incarnation(),
              stopAt,
              armed ? killAt + grace : killAt);
    }
    if (!next.equals(deadlines)) {
      deadlines = next;
      out.add(next);
    }
  }

  public long wakeAtNanos(Moment now) {
    HeldLease lease = lifecycle.lease();
    long wake = threads.wakeAtNanos();
    if (lease != null && ending) {
      Long left = services.graces().untilNextEnds(now.nanos() - killAtNanos());
      wake = left == null ? wake : WakeTimes.earlier(wake, now.nanos() + left);
    }
    if (lease == null || !lifecycle.takesPart()) {
      return wake;
    }
    if (reads.isConnected()
        && lease.canRenew()
        && !lifecycle.isReleasing()
        && threads.areAlive(now)) {
      wake = WakeTimes.earlier(wake, renewAtNanos);
    }
    wake = WakeTimes.earlier(wake, promises.wakeAtNanos());
    return ending ? wake : WakeTimes.earlier(wake, lifecycle.stopAtNanos());
  }
}
