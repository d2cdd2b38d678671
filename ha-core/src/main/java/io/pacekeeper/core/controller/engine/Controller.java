package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.DecisionRequests;
import io.pacekeeper.core.controller.dc.DecisionWarmup;
import io.pacekeeper.core.controller.dc.DesignatedController;
import io.pacekeeper.core.controller.dc.Election;
import io.pacekeeper.core.controller.dc.LeaseObservations;
import io.pacekeeper.core.controller.dc.StaleReports;
import io.pacekeeper.core.controller.membership.AgentDevices;
import io.pacekeeper.core.controller.membership.HealthMonitor;
import io.pacekeeper.core.controller.membership.Joining;
import io.pacekeeper.core.controller.membership.KnowledgeAnnouncer;
import io.pacekeeper.core.controller.membership.LeaseKeeper;
import io.pacekeeper.core.controller.membership.Leaving;
import io.pacekeeper.core.controller.membership.Reporter;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.controller.resources.AdministratorRequests;
import io.pacekeeper.core.controller.resources.FailureRules;
import io.pacekeeper.core.controller.resources.ForbiddenOperations;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.resources.RemovedResources;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.controller.state.DocumentCache.News;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.lease.HeldLease;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one node: takes an input and the time, changes its state, and returns
 * effects for its caller to carry out. It starts no thread, reads no clock, does no IO and uses no
 * randomness, so the same inputs always lead to the same effects. Not thread-safe.
 *
 * <p>After each input every part looks at the whole state and continues from there, so the order in
 * which news arrives does not matter.
 */
public final class Controller {
  /** After what has failed, or has no answer, how long it takes to try again. */
  private static final long RETRY = Duration.ofMillis(100).toNanos();

  /** How long to wait after a request that was refused and will be refused again. */
  private static final long RETRY_REFUSED = Duration.ofSeconds(1).toNanos();

  private final Outbox out;
  private final DocumentCache documents = new DocumentCache();
  private final NodeContext self;
  private final LocalResources services;
  private final ForbiddenOperations forbidden;
  private final RemovedResources removed;
  private final LeaseKeeper keeper;
  private final Joining joining;
  private final Reporter reporter;
  private final ServiceDirectory directory;
  private final KnowledgeAnnouncer knowledge;
  private final AdministratorRequests requests;
  private final Leaving leaving;
  private final LeaseObservations observations;
  private final StaleReports staleReports;
  private final Election election;
  private final DecisionRequests decisions;
  private final DecisionRequests plans;
  private final DecisionWarmup decisionWarmup;
  private final DecisionDelay delay = new DecisionDelay();
  private final HealthMonitor healthMonitor;
  private final AgentDevices agentDevices;
  private @Nullable DesignatedController duties;

  private Effect.@Nullable Interest watched;
  private long readRequest;
  private boolean readAfterCommit;
  private Effect.@Nullable Interest readInterest;
  private long readMark;
  private long readAtNanos;
  private long resyncAtNanos;
  private long wakeAtNanos = Long.MAX_VALUE;

  /** Creates the controller of a node, which joins as soon as its cluster layer is connected. */
  public Controller(ControllerOptions options) {
    this(options, DecisionWarmup.TIMES);
  }

  /**
   * Creates the same with another number of decisions that are made to warm up the JVM. Tests with
   * many short clusters make none.
   */
  public Controller(ControllerOptions options, int warmupDecisions) {
    out = new Outbox(options.node(), documents);
    self = new NodeContext(options, out, documents);
    services =
        new LocalResources(
            options.node(),
            options.settings().operationThreads(),
            options.settings().timing(),
            out);
    forbidden = new ForbiddenOperations(self, services);
    removed = new RemovedResources(self, services);
    keeper = new LeaseKeeper(self, services);
    joining = new Joining(self, services, keeper);
    reporter = new Reporter(self, services, forbidden, joining);
    directory = new ServiceDirectory(self);
    knowledge = new KnowledgeAnnouncer(self);
    requests = new AdministratorRequests(self, services);
    leaving = new Leaving(self, services, reporter, joining);
    observations = new LeaseObservations(self);
    staleReports = new StaleReports(self);
    election = new Election(self, observations);
    decisions = new DecisionRequests(out, options.lease(), false);
    plans = new DecisionRequests(out, options.lease(), true);
    decisionWarmup = new DecisionWarmup(self, observations, decisions, warmupDecisions);
    healthMonitor = new HealthMonitor(self);
    agentDevices = new AgentDevices(self);
  }

  /** Takes in one input, and returns what is to be done. */
  public List<Effect> step(Input input, Moment now) {
    return step(List.of(input), now);
  }

  /** Takes in inputs, one after the other, and returns what is to be done after all of them. */
  public List<Effect> step(List<? extends Input> inputs, Moment now) {
    if (self.phase() != NodeContext.Phase.FINISHED) {
      self.setWall(now.wall());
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
    if (input instanceof Input.Connected connected) {
      connected(connected, now);
    } else if (input instanceof Input.Disconnected) {
      disconnected(now);
    } else if (input instanceof Input.NotAdmitted refusal) {
      joining.readFailed(refusal.reason());
    } else if (input instanceof Input.ReadDone done) {
      readDone(done, now);
    } else if (input instanceof Input.ReadFailed failed) {
      if (failed.request() == readRequest) {
        readRequest = 0;
        self.requestRead();
        readAtNanos = now.nanos() + RETRY;
        joining.readFailed(failed.reason());
      }
    } else if (input instanceof Input.Changed changed) {
      news(changed.stored().key(), documents.put(changed.stored()), now);
    } else if (input instanceof Input.Removed gone) {
      news(gone.key(), documents.remove(gone.key()) ? News.CONTENT : News.NONE, now);
    } else if (input instanceof Input.Committed committed) {
      committed(committed);
    } else if (input instanceof Input.Conflicted conflicted) {
      out.answered(
          conflicted.request(),
          new Outbox.Answer(
              Outbox.Answer.Result.CONFLICTED, null, "conflict at " + conflicted.key()));
    } else if (input instanceof Input.Refused refused) {
      out.answered(
          refused.request(),
          new Outbox.Answer(Outbox.Answer.Result.REFUSED, null, refused.reason()));
      readAtNanos = now.nanos() + RETRY_REFUSED;
    } else if (input instanceof Input.Uncertain uncertain) {
      out.answered(
          uncertain.request(),
          new Outbox.Answer(Outbox.Answer.Result.UNCERTAIN, null, "no answer"));
      self.commitIsUncertain();
      keeper.renewAt(now.nanos() + RETRY);
      readAtNanos = now.nanos() + RETRY;
    } else {
      takeLocal(input, now);
    }
  }

  @SuppressWarnings("deprecation") // A released input stays valid.
  private void takeLocal(Input input, Moment now) {
    if (input instanceof Input.OperationReturned returned) {
      services.returned(returned, now, conditions(now));
    } else if (input instanceof Input.OperationRefused refused) {
      services.returned(refused.id(), null, true, now, conditions(now));
    } else if (input instanceof Input.OperationBegun begun) {
      forbidden.begun(begun.id());
    } else if (input instanceof Input.OperationExits exits) {
      services.exits(exits.id());
    } else if (input instanceof Input.ThreadsAnswered answered) {
      keeper.threadsAnswered(answered.question());
    } else if (input instanceof Input.ServiceFailed failed) {
      services.serviceFailed(
          failed.resource(), failed.token(), failed.reason(), now, conditions(now));
    } else if (input instanceof Input.ServiceReleased released) {
      services.release(released.resource(), released.token(), now);
    } else if (input instanceof Input.ServicePublished published) {
      services.publish(published.resource(), published.token(), published.values());
    } else if (input instanceof Input.PromotionScoreSet set) {
      services.promotionScore(set.resource(), set.token(), set.score());
    } else if (input instanceof Input.ResourceAdded added) {
      self.declare(added.definition());
    } else if (input instanceof Input.ResourceRemoved gone) {
      self.withdraw(gone.resource());
    } else if (input instanceof Input.EligibilityChanged changed) {
      self.setObstacle(changed.obstacle());
    } else if (input instanceof Input.GuardChanged changed) {
      self.setUnguarded(changed.unguarded());
    } else if (input instanceof Input.Measured measured) {
      healthMonitor.measured(measured, now);
    } else if (input instanceof Input.LocationsWanted) {
      directory.wanted();
    } else if (input instanceof Input.AttributeSet set) {
      self.attributes.set(set.name(), set.value());
    } else if (input instanceof Input.DeviceChanged device) {
      agentDevices.changed(device);
    } else if (input instanceof Input.Fenced fenced) {
      if (duties != null) {
        duties.fenced(fenced, now);
      }
    } else if (input instanceof Input.Decided decided) {
      if (!plans.answered(decided) && decisions.answered(decided) && duties != null) {
        duties.decided();
      }
    } else if (input instanceof Input.DecisionReady) {
      if (duties != null) {
        duties.changed();
      }
    } else if (input instanceof Input.Proved proved) {
      requests.proved(proved, now);
    } else if (input instanceof Input.LeaveRequested leave) {
      if (self.leaveReason() == null) {
        self.setLeaveReason(leave.reason());
      }
    } else if (!(input instanceof Input.Tick)) { // A tick only asks for the step itself.
      throw new IllegalArgumentException("unhandled input: " + input);
    }
  }

  private void connected(Input.Connected connected, Moment now) {
    boolean again = self.lease() != null && !self.isConnected();
    self.connect(connected.session());
    readRequest = 0;
    readAtNanos = now.nanos();
    watched = null;
    keeper.renewAt(now.nanos());
    if (again && self.takesPart()) {
      out.publish(new ClusterEvent.ConnectionRestored(self.node()));
    }
  }

  private void disconnected(Moment now) {
    HeldLease lease = self.lease();
    if (self.isConnected() && self.takesPart() && lease != null) {
      Duration remaining = Duration.ofNanos(Math.max(0, lease.untilNanos() - now.nanos()));
      out.publish(new ClusterEvent.ConnectionLost(self.node(), remaining));
    }
    self.disconnect();
  }

  private void readDone(Input.ReadDone done, Moment now) {
    Effect.Interest interest = readInterest;
    if (done.request() != readRequest || interest == null) {
      return;
    }
    readRequest = 0;
    readInterest = null;
    documents
        .replace(done.documents(), interest, readMark)
        .forEach((key, news) -> news(key, news, now));
    keeper.read();
    self.finishRead(interest, readAfterCommit);
    directory.readAll(interest);
    resyncAtNanos = now.nanos() + self.options.settings().timing().resyncInterval().toNanos();
    if (duties != null) {
      duties.changed();
    }
  }

  private void committed(Input.Committed committed) {
    for (Stored stored : committed.written()) {
      News news = documents.put(stored);
      directory.read(stored.key());
      knowledge.read(stored.key());
      if (news == News.CONTENT && duties != null && stored.key().kind() != Kind.PLAN) {
        duties.changed();
      }
    }
    if (self.countCommit() && self.observes()) {
      self.reread();
    }
    out.answered(
        committed.request(),
        new Outbox.Answer(Outbox.Answer.Result.COMMITTED, committed, "committed"));
  }

  /** Takes in that a document was read, and what is new about it. */
  private void news(DocumentKey key, News news, Moment now) {
    if (key.equals(self.leaseKey)) {
      keeper.read();
    } else if (key.kind() == Kind.LEASE && self.observes()) {
      observations.observe(key.node(), now);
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
    }
    if (duties != null) {
      duties.changed();
    }
  }

  /** Returns whether a missing document should exist. Documents of former nodes may be missing. */
  private boolean isMissed(DocumentKey key) {
    return !key.kind().isEphemeral()
        && key.kind() != Kind.PLAN
        && (key.kind().isSingle() || self.observes() || key.node().equals(self.node()))
        && self.takesPart()
        && (key.kind().isSingle() || !documents.isGone(key.node()));
  }

  private void advance(Moment now) {
    NodeContext.Phase before = self.phase();
    services.external().follow(self);
    agentDevices.advance();
    keeper.advance(now);
    staleReports.advance(now);
    if (keeper.takeExpired()) {
      observations.restart(now);
    }
    leaving.advance(now, conditions(now));
    joining.advance(now);
    if (before != self.phase() && self.phase() == NodeContext.Phase.JOINING) {
      reporter.reset();
    }
    settleInterest();
    String notice = self.notice();
    requests.take(now, conditions(now));
    if (self.takesPart()) {
      takeOrders();
      forbidden.drop(now);
      services.advance(now, conditions(now));
      forbidden.confirm();
      removed.advance();
      healthMonitor.advance(now);
      reporter.advance(now);
      election.advance(now);
      settleDuties();
      boolean queued = services.hasMoreOutstanding(self.options.settings().operationThreads());
      boolean waits =
          delay.delays(duties != null && duties.isDue(now), out.beginsOperations(), queued, now);
      if (duties == null && services.isQuiet()) {
        decisionWarmup.advance(now);
      } else if (duties != null && !waits) {
        duties.advance(now);
      }
    } else {
      settleDuties();
      services.advance(now, conditions(now));
    }
    requests.answer(now);
    directory.advance();
    knowledge.advance();
    resync(now);
    read(now);
    keeper.arm();
    // The DC comes last, so the report and the drain see its problems only in another step.
    boolean again = duties != null && !Objects.equals(notice, self.notice());
    wakeAtNanos = again ? now.nanos() : nextWake(now);
  }

  private void takeOrders() {
    OrdersDocument orders = documents.get(self.ordersKey, OrdersDocument.class);
    if (orders != null && orders.incarnation().equals(self.incarnation()) && !self.isReleasing()) {
      services.order(orders);
      leaving.ordersTaken();
    }
  }

  private void settleInterest() {
    boolean observes = self.takesPart() && election.observes();
    if (observes != self.observes() && self.hasRead()) {
      self.setObserves(observes);
      self.waitForRead();
      if (!observes) {
        observations.clear();
      }
    }
    Effect.Interest interest = self.interest();
    if (self.isConnected() && !interest.equals(watched)) {
      watched = interest;
      out.add(new Effect.Watch(interest));
    }
  }

  private void settleDuties() {
    TermDocument term = election.ownTerm();
    if (duties != null && (term == null || !duties.term().equals(term))) {
      duties.end();
      duties = null;
    }
    if (term != null && duties == null) {
      duties = new DesignatedController(self, observations, staleReports, term, decisions, plans);
      self.reread();
    }
  }

  private void resync(Moment now) {
    if (self.hasRead() && now.nanos() - resyncAtNanos >= 0) {
      resyncAtNanos = now.nanos() + self.options.settings().timing().resyncInterval().toNanos();
      self.requestRead();
      boolean looks = election.look(now);
      TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
      if (looks && term != null) {
        out.refresh(DocumentKey.lease(term.node()));
      }
    }
  }

  private void read(Moment now) {
    if (self.wantsRead()
        && self.isConnected()
        && readRequest == 0
        && now.nanos() - readAtNanos >= 0
        && self.phase() != NodeContext.Phase.FINISHED) {
      self.beginRead();
      readAfterCommit = self.hasCommitted();
      readMark = documents.mark();
      readInterest = self.interest();
      readRequest = out.read(readInterest);
    }
  }

  private LocalResources.Conditions conditions(Moment now) {
    FailureRules rules = FailureRules.of(self.config());
    NodeDocument said = documents.get(DocumentKey.node(self.node()), NodeDocument.class);
    boolean alone =
        self.effective().options().maintenanceMode()
            || (said != null && said.isMaintenance(now.wall()));
    return new LocalResources.Conditions(
        self.mayAct(now), rules, self::definition, definition -> alone || definition.maintenance());
  }

  private long nextWake(Moment now) {
    if (self.phase() == NodeContext.Phase.FINISHED) {
      return Long.MAX_VALUE;
    }

    long wake = WakeTimes.earlier(keeper.wakeAtNanos(now), joining.wakeAtNanos());
    wake = WakeTimes.earlier(wake, services.wakeAtNanos(conditions(now)));
    wake = WakeTimes.earlier(wake, reporter.wakeAtNanos());
    wake = WakeTimes.earlier(wake, requests.wakeAtNanos());
    if (self.takesPart()) {
      wake = WakeTimes.earlier(wake, healthMonitor.wakeAtNanos());
    }
    wake = WakeTimes.earlier(wake, leaving.wakeAtNanos(now));
    wake = WakeTimes.earlier(wake, election.wakeAtNanos(now));
    if (duties == null && services.isQuiet()) {
      wake = WakeTimes.earlier(wake, decisionWarmup.wakeAtNanos(now));
    }
    if (duties != null) {
      wake = WakeTimes.earlier(wake, delay.wakeAtNanos(duties.wakeAtNanos(now)));
    }
    if (self.wantsRead() && self.isConnected() && readRequest == 0) {
      wake = WakeTimes.earlier(wake, readAtNanos);
    }
    return self.isConnected() && self.hasRead() ? WakeTimes.earlier(wake, resyncAtNanos) : wake;
  }
}
