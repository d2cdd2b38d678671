package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.DesignatedController;
import io.pacekeeper.core.controller.dc.LostRunCount;
import io.pacekeeper.core.controller.dc.election.Election;
import io.pacekeeper.core.controller.dc.election.LostDcFencing;
import io.pacekeeper.core.controller.dc.fencing.FencingCoordinator;
import io.pacekeeper.core.controller.dc.fencing.FencingReasons;
import io.pacekeeper.core.controller.dc.fencing.LostWitnesses;
import io.pacekeeper.core.controller.dc.nodes.LeaseObservations;
import io.pacekeeper.core.controller.dc.nodes.StaleReports;
import io.pacekeeper.core.controller.membership.AgentDevices;
import io.pacekeeper.core.controller.membership.HealthMonitor;
import io.pacekeeper.core.controller.membership.Joining;
import io.pacekeeper.core.controller.membership.KnowledgeAnnouncer;
import io.pacekeeper.core.controller.membership.LeaseKeeper;
import io.pacekeeper.core.controller.membership.Leaving;
import io.pacekeeper.core.controller.membership.Predecessors;
import io.pacekeeper.core.controller.membership.PromiseKeeper;
import io.pacekeeper.core.controller.membership.Reporter;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.controller.resources.AdministratorRequests;
import io.pacekeeper.core.controller.resources.CheckpointKeeper;
import io.pacekeeper.core.controller.resources.FailureRules;
import io.pacekeeper.core.controller.resources.ForbiddenOperations;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.resources.RemovedResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.controller.state.DocumentCache.News;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Notices;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.lease.HeldLease;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one node: takes an input and the time, changes its state, and returns
 * effects for its caller to carry out. It starts no thread, reads no clock, does no IO and uses no
 * randomness, so the same inputs always lead to the same effects. Inputs and effects are immutable.
 * Not thread-safe.
 *
 * <p>After each input, every part of the controller looks at the whole state and continues from
 * there, so the order in which inputs arrive does not matter. {@code take} shows which part handles
 * an {@link Input}, and {@code advance} shows the order in which the parts run.
 *
 * <p>See {@code docs/design/core.md#a-core-without-threads-or-io}.
 */
public final class Controller {
  /** The delay before a retry. */
  private static final long RETRY = Duration.ofMillis(100).toNanos();

  /** How long to wait after a request that was refused and will be refused again. */
  private static final long RETRY_REFUSED = Duration.ofSeconds(1).toNanos();

  private final Outbox out;
  private final DocumentCache cache = new DocumentCache();
  private final ClusterDocuments documents = new ClusterDocuments(cache);
  private final Notices notices = new Notices();
  private final NodeIdentity self;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final DocumentReader reader;
  private final LocalResources services;
  private final ForbiddenOperations forbidden;
  private final RemovedResources removed;
  private final CheckpointKeeper checkpoints;
  private final PromiseKeeper promises;
  private final LeaseKeeper keeper;
  private final Predecessors predecessors;
  private final Joining joining;
  private final Reporter reporter;
  private final ServiceDirectory directory;
  private final KnowledgeAnnouncer knowledge;
  private final AdministratorRequests requests;
  private final Leaving leaving;
  private final LeaseObservations observations;
  private final RollbackRecovery rollback;
  private final LostRunCount lostRuns;
  private final StaleReports staleReports;
  private final FencingReasons fencingReasons;
  private final FencingCoordinator fencing;
  private final Election election;
  private final LostDcFencing lostDc;
  private final LostWitnesses lostWitnesses;
  private final DecisionRequests decisions;
  private final DecisionRequests plans;
  private final DecisionDelay delay = new DecisionDelay();
  private final HealthMonitor healthMonitor;
  private final AgentDevices agentDevices;
  private @Nullable DesignatedController duties;
  private boolean standalone;

  private long wakeAtNanos = Long.MAX_VALUE;

  /**
   * Creates a controller for a test or a benchmark. Its {@link #step} throws an {@link
   * AssertionError} if the node makes a change of state that {@link NodeLifecycle} does not allow.
   */
  public Controller(ControllerOptions options) {
    this(
        options,
        description -> {
          throw new AssertionError(description);
        });
  }

  /**
   * Creates the controller of a node, which joins as soon as it is connected to the store.
   *
   * @param onIllegalTransition receives a description of each change of the node's state that
   *     {@link NodeLifecycle} does not allow. The node continues unless this callback throws
   */
  public Controller(ControllerOptions options, Consumer<String> onIllegalTransition) {
    out = new Outbox(options.node(), documents);
    self = new NodeIdentity(options);
    reads = new ReadState(options.node(), cache);
    lifecycle = new NodeLifecycle(self, documents, reads, onIllegalTransition);
    profile = new NodeProfile(options, documents);
    reader = new DocumentReader(cache, out, reads, options.settings().timing().resyncInterval());
    services =
        new LocalResources(
            options.node(),
            options.settings().operationThreads(),
            options.settings().timing(),
            options.lease().stopBudget(),
            out);
    forbidden = new ForbiddenOperations(self, documents, out, reads, profile, services);
    removed = new RemovedResources(documents, profile, services);
    checkpoints = new CheckpointKeeper(self, documents, out, reads, lifecycle, services);
    promises = new PromiseKeeper(self, documents, out, lifecycle, profile);
    keeper = new LeaseKeeper(self, documents, out, reads, lifecycle, profile, services, promises);
    predecessors = new Predecessors(self, out, reads);

    joining =
        new Joining(self, documents, out, reads, lifecycle, profile, notices, services, keeper);
    reporter =
        new Reporter(
            self, documents, out, reads, lifecycle, profile, notices, services, forbidden, joining);
    directory = new ServiceDirectory(documents, out, reads, lifecycle);
    knowledge = new KnowledgeAnnouncer(self, documents, out, reads, lifecycle);
    requests = new AdministratorRequests(self, documents, out, reads, lifecycle, services);
    leaving =
        new Leaving(self, documents, out, reads, lifecycle, notices, services, reporter, joining);

    observations = new LeaseObservations(documents, lifecycle, profile, promises.given());
    lostRuns = new LostRunCount(documents);
    rollback =
        new RollbackRecovery(self, documents, out, reads, lifecycle, profile, reader, observations);
    staleReports = new StaleReports(self, documents, lifecycle);
    fencingReasons = new FencingReasons(self, documents, profile, observations);
    fencing = new FencingCoordinator(self, documents, out, fencingReasons);
    election = new Election(self, documents, out, reads, lifecycle, observations, fencingReasons);
    lostDc =
        new LostDcFencing(
            self,
            documents,
            out,
            reads,
            lifecycle,
            observations,
            election,
            fencingReasons,
            fencing);
    lostWitnesses =
        new LostWitnesses(self, documents, out, reads, lifecycle, observations, fencingReasons);
    decisions = new DecisionRequests(out, options.lease(), () -> profile.peer() != null, false);
    plans = new DecisionRequests(out, options.lease(), () -> profile.peer() != null, true);
    healthMonitor = new HealthMonitor(documents, out, profile);
    agentDevices = new AgentDevices(self, documents, out, profile);
  }

  /** Returns the id of this JVM in the cluster. */
  public String process() {
    return self.process;
  }

  /** Returns whether the node has stopped everything for good, but could not tell the store. */
  public boolean hasStoppedUnheard() {
    LeaseDocument lease = documents.get(self.leaseKey, LeaseDocument.class);
    return lifecycle.phase() == NodeLifecycle.Phase.FINISHED
        && lease != null
        && !lease.state().isOver()
        && lease.incarnation().equals(lifecycle.incarnation());
  }

  /** Returns whether the start of a job waits for a run that may go on elsewhere. */
  public boolean awaitsRun() {
    return services.jobs().awaitsRun();
  }

  /** Takes in one input, and returns what is to be done. */
  public List<Effect> step(Input input, Moment now) {
    return step(List.of(input), now);
  }

  /** Takes in inputs, one after the other, and returns what is to be done after all of them. */
  public List<Effect> step(List<? extends Input> inputs, Moment now) {
    if (lifecycle.phase() != NodeLifecycle.Phase.FINISHED) {
      documents.setWall(now.wall());
      inputs.forEach(input -> take(input, now));
      advance(now);
    }
    return out.drain();
  }

  /**
   * Returns the monotonic time at which the controller needs a {@link Input.Tick} if there is no
   * other input before, or {@link Long#MAX_VALUE} for never. Compare times by their difference.
   */
  public long wakeAtNanos() {
    return wakeAtNanos;
  }

  private void take(Input input, Moment now) {
    if (out.take(input, now)
        || checkpoints.take(input, now)
        || predecessors.take(input)
        || profile.take(input)) {
      return;
    }
    switch (input) {
      case Input.FromLayer news -> takeFromLayer(news, now);
      case Input.OperationReturned returned -> services.returned(returned, now, conditions(now));
      case Input.OperationRefused refused ->
          services.returned(refused.id(), null, true, now, conditions(now));
      case Input.OperationBegun begun -> forbidden.begun(begun.id());
      case Input.OperationExits exits -> services.exits(exits.id());
      case Input.ThreadsAnswered answered -> keeper.threadsAnswered(answered.question());
      case Input.Paused paused -> keeper.paused(paused.length(), now);
      case Input.ServiceFailed failed ->
          services.serviceFailed(
              failed.resource(), failed.token(), failed.reason(), now, conditions(now));
      case Input.ServiceReleased released ->
          services.release(released.resource(), released.token(), now);
      case Input.ServicePublished published -> services.publish(published);
      case Input.OfJob news -> services.jobs().take(news, now, conditions(now));
      case Input.PromotionScoreSet set ->
          services.promotionScore(set.resource(), set.token(), set.score());
      case Input.FromPeer peer -> promises.heard(peer.message(), now);
      case Input.Measured measured -> healthMonitor.measured(measured, now);
      case Input.LocationsWanted _ -> directory.wanted();
      case Input.DeviceChanged device -> agentDevices.changed(device);
      case Input.Fenced fenced -> {
        fencing.answered(fenced, now);
        changed();
      }
      case Input.Decided decided -> {
        if (!plans.answered(decided) && decisions.answered(decided) && duties != null) {
          duties.decided();
        }
      }
      case Input.Proved proved -> requests.proved(proved, now);
      case Input.Standalone _ -> standalone = true;
      case Input.LeaveRequested leave -> {
        if (lifecycle.leaveReason() == null) {
          lifecycle.setLeaveReason(leave.reason());
        }
      }
      case Input.Tick _ -> {} // A tick only asks for the step itself.
      case Input.Save _,
          Input.ProcessesEnded _,
          Input.ResourceAdded _,
          Input.CheckpointsWanted _,
          Input.JobTurnedOff _,
          Input.ResourceRemoved _,
          Input.EligibilityChanged _,
          Input.CompanionChanged _,
          Input.PauseCoverChanged _,
          Input.DeviceUnreliable _,
          Input.AttributeSet _,
          Input.PeerPortOpened _ ->
          // The calls before this switch take these.
          throw new IllegalArgumentException("unhandled input: " + input);
    }
  }

  private void takeFromLayer(Input.FromLayer input, Moment now) {
    switch (input) {
      case Input.Connected connected -> connected(connected, now);
      case Input.Disconnected _ -> disconnected(now);
      case Input.NotAdmitted refusal -> joining.readFailed(refusal.reason());
      case Input.LeaseAsked asked ->
          out.add(
              new Effect.LeaseHeld(
                  asked.question(),
                  lifecycle.keepsValidLease(now) ? lifecycle.incarnation() : null));
      case Input.ReadDone done -> readDone(done, now);
      case Input.ReadFailed failed -> {
        if (reader.failed(failed.request())) {
          reader.pauseUntil(now.nanos() + RETRY);
          joining.readFailed(failed.reason());
        }
      }
      case Input.Changed changed -> news(changed.stored().key(), cache.put(changed.stored()), now);
      case Input.Removed gone ->
          news(gone.key(), cache.remove(gone.key()) ? News.CONTENT : News.NONE, now);
      case Input.Committed committed -> committed(committed, now);
      case Input.Conflicted conflicted ->
          out.answered(
              conflicted.request(),
              new Outbox.Answer(
                  Outbox.Answer.Result.CONFLICTED, null, "conflict at " + conflicted.key()));
      case Input.Refused refused -> {
        out.answered(
            refused.request(),
            new Outbox.Answer(Outbox.Answer.Result.REFUSED, null, refused.reason()));
        reader.pauseUntil(now.nanos() + RETRY_REFUSED);
      }
      case Input.Uncertain uncertain -> {
        out.answered(
            uncertain.request(),
            new Outbox.Answer(Outbox.Answer.Result.UNCERTAIN, null, "no answer"));
        reads.commitIsUncertain();
        keeper.renewAt(now.nanos() + RETRY);
        reader.pauseUntil(now.nanos() + RETRY);
      }
    }
  }

  private void connected(Input.Connected connected, Moment now) {
    boolean again = lifecycle.lease() != null && !reads.isConnected();
    if (connected.session() != reads.session()) {
      observations.sessionChanged();
    }
    reads.connect(connected);
    reader.connected(now);
    joining.connected();
    keeper.renewAt(now.nanos());
    if (again && lifecycle.takesPart()) {
      out.publish(new ClusterEvent.ConnectionRestored(self.node()));
    }
  }

  private void disconnected(Moment now) {
    HeldLease lease = lifecycle.lease();
    if (reads.isConnected() && lifecycle.takesPart() && lease != null) {
      long until =
          lifecycle.hasPromises(now) ? lifecycle.promised().limitNanos() : lease.untilNanos();
      Duration remaining = Duration.ofNanos(Math.max(0, until - now.nanos()));
      out.publish(new ClusterEvent.ConnectionLost(self.node(), remaining));
    }
    reads.disconnect();
  }

  private void readDone(Input.ReadDone done, Moment now) {
    Effect.Interest interest = reader.done(done, (key, news) -> news(key, news, now), now);
    if (interest == null) {
      return;
    }
    keeper.read();
    directory.readAll(interest);
    changed();
  }

  /** Something has happened that may change what the DC or a candidate does. */
  private void changed() {
    lostDc.changed();
    if (duties != null) {
      duties.changed();
    }
  }

  private void committed(Input.Committed committed, Moment now) {
    for (Stored stored : committed.written()) {
      if (stored.key().kind() == Kind.CHECKPOINTS) {
        continue; // Nobody watches them, so the cache would keep them for ever.
      }
      News news = cache.put(stored);
      directory.read(stored.key());
      knowledge.read(stored.key());
      if (stored.key().equals(self.leaseKey)) {
        election.renewed(stored, now);
      } else if (stored.key().kind() == Kind.FENCING) {
        fencing.read(stored.key().node(), now);
      }
      if (news == News.CONTENT && stored.key().kind() != Kind.PLAN) {
        changed();
      }
    }
    if (reads.countCommit() && reads.observes()) {
      reads.reread();
    }
    out.answered(
        committed.request(),
        new Outbox.Answer(Outbox.Answer.Result.COMMITTED, committed, "committed"));
  }

  /** Takes in that a document was read, and what is new about it. */
  private void news(DocumentKey key, News news, Moment now) {
    if (key.equals(self.leaseKey)) {
      keeper.read();
    } else if (key.kind() == Kind.LEASE && (reads.observes() || isReadToJoin(key))) {
      observations.observe(key.node(), now);
    }
    if (key.kind() == Kind.LEASE || key.kind() == Kind.REPORT) {
      observations.noteLife(key.node());
    }
    if (news != News.CONTENT) {
      return;
    }
    directory.read(key);
    knowledge.read(key);
    Stored stored = documents.get(key);
    if (stored != null && stored.problem() != null) {
      out.publish(new ClusterEvent.DocumentUnreadable(key.path(), stored.problem()));
    } else if (stored == null && isMissed(key)) {
      out.publish(new ClusterEvent.DocumentUnreadable(key.path(), "it was deleted"));
    }
    if (key.kind() == Kind.TERM) {
      election.read();
    } else if (key.kind() == Kind.FENCING) {
      fencing.read(key.node(), now);
    }
    changed();
  }

  /** A JVM that waits for its name reads the DC's lease, and need not wait for that again. */
  private boolean isReadToJoin(DocumentKey lease) {
    return lifecycle.phase() == NodeLifecycle.Phase.JOINING && documents.has(lease);
  }

  /** Returns whether a missing document should exist. Documents of former nodes may be missing. */
  private boolean isMissed(DocumentKey key) {
    return !key.kind().isEphemeral()
        && key.kind() != Kind.PLAN
        && (key.kind().isSingle() || reads.observes() || key.node().equals(self.node()))
        && lifecycle.takesPart()
        && (key.kind().isSingle() || !documents.isGone(key.node()));
  }

  /** Calls all parts. The numbers are those of the steps under "One node" in ARCHITECTURE.md. */
  private void advance(Moment now) {
    NodeLifecycle.Phase before = lifecycle.phase();
    lostRuns.follow(now);
    rollback.advance(now);
    services.follow(self, documents, profile);
    agentDevices.advance();
    checkpoints.send(now, conditions(now));

    // 1. Renew the lease, or stop everything because it is about to end.
    keeper.advance(now, rollback.isRecovering());
    staleReports.advance(now);
    if (keeper.takeExpired()) {
      observations.restart(now);
    }

    // 2. Go on with leaving or joining. The role of the node decides what it reads.
    boolean deciding = duties != null && duties.awaitsDecision();
    leaving.advance(now, conditions(now), deciding, fencing.isAtWork());
    if (!rollback.isRecovering() && predecessors.settle()) {
      joining.advance(now);
    }
    rollback.markWipe(joining.awaitsDeletedLeases(), now);
    if (before != lifecycle.phase() && lifecycle.phase() == NodeLifecycle.Phase.JOINING) {
      reporter.reset();
    }
    lostWitnesses.advance(joining.awaited(), now);
    election.look(now);
    settleInterest();

    // 3. Take requests, then orders, and drop the orders that are forbidden.
    String notice = notices.notice();
    requests.take(now, conditions(now));
    boolean hasTime = hasTime(now);
    if (lifecycle.takesPart()) {
      takeOrders();
      forbidden.drop(now);

      // 4. Begin, time out and monitor operations, and permit the runs of jobs.
      services.advance(now, conditions(now));
      // A permit arms the guard, which would halt a JVM that has just woken from a pause.
      services
          .jobs()
          .permitRuns(
              hasTime && !services.isHalting() ? self.options.settings().jobThreads() : 0,
              () -> documents.effective().graph(),
              election.restored(),
              lostRuns.sinceLostLeases(now),
              now,
              conditions(now));
      services.jobs().silencePaused(conditions(now));

      // 5. Check the health, and report what has changed.
      forbidden.confirm();
      removed.advance();
      healthMonitor.advance(now);
      reporter.advance(now, requests.hasAnswers());

      // 6. Take part in the election.
      election.advance(now);
      settleDuties();

      // 7. On the DC: ask for a decision, or write its orders.
      boolean queued = services.hasMoreOutstanding(self.options.settings().operationThreads());
      boolean waits =
          delay.delays(duties != null && duties.isDue(now), out.beginsOperations(), queued, now);
      if (duties != null && !waits) {
        duties.advance(now);
        duties.note(lostRuns, now);
      }
    } else {
      // Outside the cluster, the duties end, and only step 4 goes on.
      settleDuties();
      services.advance(now, conditions(now));
    }
    if (duties == null) {
      // Step 7 of a candidate.
      lostDc.advance(now);
    }

    // 8. Finish reboots, answer requests, read what is missing, and arm the guard.
    fencing.carryOn(lifecycle, reads, now);
    checkpoints.advance(now, conditions(now));
    requests.answer(now);
    directory.advance(now);
    knowledge.advance(promises.knowledge());
    reader.resync(now);
    if (lifecycle.phase() != NodeLifecycle.Phase.FINISHED) {
      reader.read(now);
    }
    keeper.arm(hasTime);
    // The DC comes last, so the report and the drain see what it did only in another step.
    boolean decided = deciding && (duties == null || !duties.awaitsDecision());
    boolean again = duties != null && !Objects.equals(notice, notices.notice());
    again |= decided && lifecycle.phase() == NodeLifecycle.Phase.LEAVING;
    wakeAtNanos = again ? now.nanos() : nextWake(now);
  }

  private void takeOrders() {
    OrdersDocument orders = documents.get(self.ordersKey, OrdersDocument.class);
    if (orders != null
        && orders.incarnation().equals(lifecycle.incarnation())
        && !lifecycle.isReleasing()) {
      services.order(orders);
      leaving.ordersTaken();
    }
  }

  private void settleInterest() {
    if (lifecycle.phase() == NodeLifecycle.Phase.FINISHED) {
      return; // New watches would hold up the successor's read of its orders.
    }
    boolean observes =
        rollback.needsAllDocuments()
            || (lifecycle.takesPart() ? election.observes() : joining.needsAllLeases());
    if (observes != reads.observes() && reads.hasRead()) {
      reads.setObserves(observes);
      reads.waitForRead();
      if (!observes) {
        observations.clear();
      }
    }
    reader.watch();
  }

  private void settleDuties() {
    TermDocument term = election.ownTerm();
    if (duties != null && !duties.term().isSameTerm(term)) {
      duties.end();
      duties = null;
    }
    if (term != null && duties == null) {
      duties =
          new DesignatedController(
              self,
              documents,
              out,
              reads,
              lifecycle,
              notices,
              observations,
              staleReports,
              fencingReasons,
              fencing,
              term,
              decisions,
              plans);
      reads.reread();
    }
  }

  /**
   * Returns whether the node would still have enough time to stop its services before its lease
   * ends, counting any extension of the lease by its peers.
   */
  private boolean hasTime(Moment now) {
    return lifecycle.leaseAllowsStarts(now) || lifecycle.hasPromises(now);
  }

  private LocalResources.Conditions conditions(Moment now) {
    FailureRules rules = FailureRules.of(documents.config());
    boolean alone = documents.isInMaintenance(self.node());
    boolean holdsLease = lifecycle.mayStayActive(now);
    boolean overdue = leaving.isOverdue(now);
    return new LocalResources.Conditions(
        lifecycle.mayAct(now),
        lifecycle.mayAct(now) || lifecycle.hasPromises(now),
        /* endingLease= */ hasTime(now) ? null : self.options.lease(),
        holdsLease,
        /* mayAwaitStarts= */ holdsLease && !overdue,
        /* mayAwaitRuns= */ standalone || !overdue,
        rules,
        profile::definition,
        definition -> alone || definition.maintenance());
  }

  private long nextWake(Moment now) {
    if (lifecycle.phase() == NodeLifecycle.Phase.FINISHED) {
      return Long.MAX_VALUE;
    }

    long wake = keeper.wakeAtNanos(now);
    if (!rollback.isRecovering()) {
      wake = WakeTimes.earlier(wake, joining.wakeAtNanos());
    }
    wake = WakeTimes.earlier(wake, services.wakeAtNanos(conditions(now)));
    wake = WakeTimes.earlier(wake, reporter.wakeAtNanos());
    wake = WakeTimes.earlier(wake, checkpoints.wakeAtNanos());
    wake = WakeTimes.earlier(wake, requests.wakeAtNanos());
    if (lifecycle.takesPart()) {
      wake = WakeTimes.earlier(wake, healthMonitor.wakeAtNanos());
    }
    wake = WakeTimes.earlier(wake, leaving.wakeAtNanos(now));
    wake = WakeTimes.earlier(wake, election.wakeAtNanos(now));
    wake = WakeTimes.earlier(wake, fencing.carryOnAtNanos());
    if (duties != null) {
      wake = WakeTimes.earlier(wake, delay.wakeAtNanos(duties.wakeAtNanos(now)));
    } else {
      wake = WakeTimes.earlier(wake, lostDc.wakeAtNanos(now));
    }
    return WakeTimes.earlier(wake, reader.wakeAtNanos());
  }
}
