package io.pacekeeper.core.controller.dc;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.IneffectiveSettings;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.decisionIndex.NodeForgetting;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.scheduler.SchedulerRun;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The duties of the DC, for as long as the term names this incarnation: it fences lost nodes,
 * revokes their leases, and writes orders for what the scheduler decides. Every write checks the
 * term, and there is never more than one write under way.
 */
public final class DesignatedController {
  /** How long it takes to decide again if not even the next wake-up could be planned. */
  private static final long RETRY = Duration.ofSeconds(1).toNanos();

  private final NodeContext self;
  private final LeaseObservations observations;
  private final StaleReports staleReports;
  private final NodeTracker tracker;
  private final TermDocument term;
  private final FencingCoordinator fencing;
  private final WedgedNodeDetector wedgedNodes;
  private final MembershipAnnouncer announcer;
  private final HistoryWriter history;
  private final DecisionFailures failures;
  private final RestlessResources restless;
  private final SilentLeaseWarnings silentLeases;
  private final FeatureSetUpgrade featureSets;
  private final DeclarationUpdate declarations;
  private final NodeForgetting forgetting;
  private final DcWriter writer;
  private final SuccessionPlanner succession;
  private final UsedPlans usedPlans;
  private List<String> warned = List.of();
  private List<String> ineffective = List.of();
  private @Nullable ConfigDocument checked;
  private long number;

  /** Whether the last decision found nothing to do. */
  private boolean resting;

  private boolean changed = true;
  private long dueAtNanos = Long.MAX_VALUE;

  private @Nullable String plannerWarning;

  /**
   * Takes up the duties.
   *
   * @param scheduler decides what is to be done
   */
  public DesignatedController(
      NodeContext self,
      LeaseObservations observations,
      StaleReports staleReports,
      TermDocument term,
      BiFunction<Cib, Instant, Transition> scheduler) {
    this.self = self;
    this.observations = observations;
    this.staleReports = staleReports;
    this.tracker = new NodeTracker(self, observations);
    this.wedgedNodes = new WedgedNodeDetector(self);
    this.term = term;
    this.fencing = new FencingCoordinator(self, observations, tracker, term);
    this.history = new HistoryWriter(self, term);
    this.failures = new DecisionFailures(self, history);
    this.restless = new RestlessResources(self, history, scheduler);
    this.silentLeases = new SilentLeaseWarnings(self, observations, history);
    this.announcer = new MembershipAnnouncer(self, this::announced);
    this.featureSets = new FeatureSetUpgrade(self);
    this.declarations = new DeclarationUpdate(self);
    this.forgetting = new NodeForgetting(self);
    this.writer = new DcWriter(self, term, history, this::changed);
    this.succession = new SuccessionPlanner(self, term, scheduler);
    this.usedPlans = new UsedPlans(self, history, succession);
  }

  /** A fencing device has answered. */
  public void fenced(Input.Fenced answer, Moment now) {
    fencing.answered(answer, now);
    changed = true;
  }

  /** The term is over: calls of fencing devices are given up. */
  public void end() {
    self.setDecisionProblem(null);
    self.setRestless(new TreeSet<>(), null);
    fencing.end();
  }

  public TermDocument term() {
    return term;
  }

  /** Something was read that may change a decision. */
  public void changed() {
    changed = true;
  }

  private void announced(ClusterEvent event) {
    self.out.publish(event);
    history.happened(event);
  }

  private boolean mayWrite(Moment now) {
    return !writer.isUnderWay() && self.isFresh() && self.mayAct(now);
  }

  /** Returns whether there is something to decide now. */
  public boolean isDue(Moment now) {
    boolean due = dueAtNanos != Long.MAX_VALUE && now.nanos() - dueAtNanos >= 0;
    return mayWrite(now) && (changed || due);
  }

  public void advance(Moment now) {
    if (writer.noticeOtherWriter()) {
      tracker.forgetOrders();
      number = Math.max(number, succession.reserved());
    }
    if (isDue(now)) {
      resting = false;
      if (!failures.survives(() -> update(now))) {
        dueAtNanos = WakeTimes.earlier(dueAtNanos, now.nanos() + RETRY);
      }
      if (!resting || writer.isUnderWay()) {
        succession.pause();
      }
    }
    if (mayWrite(now)) {
      silentLeases.advance(now);
      List<Transaction.Step> plans = succession.advance(now);
      if (!plans.isEmpty() || history.isDue(now)) {
        writer.commit(plans, () -> {}, succession::pause);
      }
    }
  }

  private void update(Moment now) {
    changed = false;
    dueAtNanos = Long.MAX_VALUE;
    announcer.begin();
    repairConfig(now);
    ConfigDocument config = self.config();
    if (config != null && !writer.isUnderWay()) {
      decide(config, now);
    }
  }

  /** Restores a configuration that was deleted, and warns of problems in it. */
  private void repairConfig(Moment now) {
    ConfigDocument config = self.config();
    if (config != null && self.documents.get(DocumentKey.CONFIG) == null) {
      ChangeNote note =
          new ChangeNote(self.node(), "restored by the DC: the document had vanished", now.wall());
      ConfigDocument restored = config.with(note);
      writer.commit(List.of(new Transaction.Create(DocumentKey.CONFIG, restored)), () -> {});
    }
    List<String> warnings = new ArrayList<>(self.effective().warnings());
    if (config != null) {
      warnings.addAll(fencing.warnings(config));
      warnings.addAll(featureSets.warnings(config));
      if (!config.equals(checked)) {
        checked = config;
        ineffective = IneffectiveSettings.of(config, self.effective().definitions().values());
      }
      warnings.addAll(ineffective);
      Transaction.Step raised = writer.isUnderWay() ? null : featureSets.raise(now);
      if (raised != null) {
        writer.commit(List.of(raised), () -> {});
      }
    }
    if (!warnings.equals(warned)) {
      warned = warnings;
      warnings.forEach(this::warn);
    }
  }

  private void decide(ConfigDocument config, Moment now) {
    EffectiveResources effective = self.effective();
    SortedMap<String, NodeTracker.Entry> nodes =
        tracker.entries(effective.definitions().keySet(), now);
    wedgedNodes.observe(nodes, config.options().clusterDelay(), now);
    Map.Entry<String, String> wedged = wedgedNodes.wedged(now);
    if (wedged != null) {
      end(wedged.getKey(), wedged.getValue());
      return;
    }
    List<Transaction.Step> steps = new ArrayList<>();
    List<ClusterEvent> events = new ArrayList<>();
    announcer.announce(nodes, now);
    history.look(nodes);
    usedPlans.announce();
    revoke(nodes, steps, events, now);
    // One after the other: a lease that ends adds to the same document as what a device says.
    FencingCoordinator.Outcome fenced =
        steps.isEmpty() ? fencing.advance(config, nodes, now) : FencingCoordinator.NOTHING;
    steps.addAll(fenced.steps());
    events.addAll(fenced.committed());
    number = Math.max(number, tracker.highestNumber(term));
    OrderNumber next = new OrderNumber(term.term(), number + 1);
    SortedMap<String, OrdersDocument> orders = orders(config, effective, nodes, next, now);
    orders.forEach((node, document) -> steps.add(write(node, document)));
    if (!orders.isEmpty()) {
      if (!history.onlyRepeats(next, orders)) {
        events.add(TransitionNotes.event(next, orders, ""));
      }
      steps.addAll(StopOnlyClaims.steps(self, nodes, events));
    }
    if (steps.isEmpty()) {
      steps.addAll(fenced.withdrawals());
      steps.addAll(ExpiryCleanup.steps(self.documents, now.wall()));
    }
    if (steps.isEmpty()) {
      steps.addAll(declarations.steps(nodes, now));
      dueAtNanos = WakeTimes.earlier(dueAtNanos, declarations.wakeAtNanos());
    }
    if (!steps.isEmpty()) {
      number++;
      events.addAll(history.propose(events, next, orders));
      writer.commit(
          steps,
          () -> {
            orders.forEach(tracker::wrote);
            restless.ordered(next, orders, now);
            fenced.ended().forEach(announcer::ended);
            events.forEach(announcer::published);
            events.forEach(self.out::publish);
          });
    } else if (!forgetNodes(nodes, now)) {
      rest(nodes, next, now);
    }
  }

  /** Returns whether a transaction was sent. */
  private boolean forgetNodes(SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    NodeForgetting.Forgotten forgotten =
        forgetting.advance(Maps.transformValues(nodes, NodeTracker.Entry::facts), now);
    dueAtNanos = WakeTimes.earlier(dueAtNanos, forgetting.wakeAtNanos());
    if (forgotten.steps().isEmpty()) {
      return false;
    }
    writer.commit(
        forgotten.steps(),
        () -> {
          forgotten.steps().stream()
              .filter(Transaction.Delete.class::isInstance)
              .forEach(step -> self.documents.remove(step.key()));
          forgotten.notes().forEach(history::node);
        });
    return true;
  }

  private void rest(SortedMap<String, NodeTracker.Entry> nodes, OrderNumber next, Moment now) {
    if (succession.restsOnReplacedDocument()) {
      writer.voidPlans();
    } else if (resting) {
      succession.rests(nodes, next, now);
    }
  }

  /**
   * Revokes leases that have not been renewed for long enough, and creates a substitute for leases
   * that are missing, so that they can expire.
   */
  private void revoke(
      SortedMap<String, NodeTracker.Entry> nodes,
      List<Transaction.Step> steps,
      List<ClusterEvent> events,
      Moment now) {
    nodes.replaceAll(
        (node, entry) -> {
          LeaseObservation seen = observations.get(node);
          boolean observed = !entry.reading().ended() && !node.equals(self.node());
          if (observed && seen != null && seen.isVacant(now.nanos())) {
            steps.add(new Transaction.Create(DocumentKey.lease(node), seen.substitute()));
          }
          if (!entry.lapsed()) {
            return entry;
          }
          LeaseDocument lease = self.documents.get(DocumentKey.lease(node), LeaseDocument.class);
          if (!self.expiryProvesDeath(lease)) {
            announcer.lapsed(node, entry);
            return entry.unclean();
          }
          steps.addAll(Election.revocation(self, node, now));
          String incarnation = entry.incarnation() == null ? "unknown" : entry.incarnation();
          events.add(new ClusterEvent.NodeFenced(node, incarnation, "its lease, which ended"));
          return tracker.revoked(node, entry);
        });
  }

  /** Returns the orders to write, by node. */
  private SortedMap<String, OrdersDocument> orders(
      ConfigDocument config,
      EffectiveResources effective,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber next,
      Moment now) {
    SortedMap<String, NodeFacts> facts = new TreeMap<>();
    nodes.forEach((node, entry) -> facts.put(node, entry.facts()));
    if (awaitsOthers(facts.values(), now)) {
      planWake(nodes, null, now);
      return new TreeMap<>();
    }
    SortedMap<String, OrdersDocument> orders =
        failures.attempt(() -> decided(config, effective, nodes, facts, next, now));
    if (orders == null) {
      planWake(nodes, null, now);
      return new TreeMap<>();
    }
    return orders;
  }

  private SortedMap<String, OrdersDocument> decided(
      ConfigDocument config,
      EffectiveResources effective,
      SortedMap<String, NodeTracker.Entry> nodes,
      SortedMap<String, NodeFacts> facts,
      OrderNumber next,
      Moment now) {
    RestlessResources.Decided decided = restless.decide(config, effective, facts, now);
    Transition transition = decided.transition();
    OrderPlanner planner =
        DelayedActions.plan(transition, nodes, next, effective, staleReports.freshFrom(next, now));
    SortedMap<String, OrdersDocument> orders = planner.orders();
    String warning = planner.warning();
    if (warning != null && !warning.equals(plannerWarning)) {
      self.out.publish(new ClusterEvent.Warned(self.node(), warning, Warning.Kind.DECISION));
    }
    plannerWarning = warning;
    addSyncs(orders, nodes, next);
    planWake(nodes, transition.recheckAt(), now);
    resting = transition.actions().isEmpty();
    String order = orders.isEmpty() ? null : next.toString();
    self.out.add(
        new Effect.Scheduled(new SchedulerRun(self.node(), decided.input(), transition, order)));
    return orders;
  }

  /**
   * Ends the lease of a node that renews it but does not answer; it is revoked when it has expired.
   * If the node renews the lease at the same time, the next decision tries again.
   */
  private void end(String node, String orders) {
    Stored stored = self.documents.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      return;
    }
    String why = "it renews its lease, but has not answered order " + orders + " in time";
    writer.commit(
        List.of(
            new Transaction.Set(
                stored.key(), stored.version(), lease.with(LeaseDocument.State.ENDING))),
        () -> announcer.ended(node, why));
  }

  /**
   * Returns whether to wait for other nodes, so that the first node of a cluster that starts does
   * not get all resources. If any resource could be active, the cluster is not just starting, and
   * nothing is waited for.
   */
  private boolean awaitsOthers(Collection<NodeFacts> facts, Moment now) {
    long until = self.joinedNanos() + self.options.settings().timing().startupDelay().toNanos();
    boolean idle =
        facts.stream()
            .flatMap(node -> node.resources().values().stream())
            .noneMatch(state -> state.phase().isPossiblyActive());
    if (!idle || now.nanos() - until >= 0) {
      return false;
    }
    dueAtNanos = WakeTimes.earlier(dueAtNanos, until);
    return true;
  }

  /**
   * Adds an empty order for each node whose state is unknown, which it answers with a report, and
   * writes orders again that were deleted or damaged.
   */
  private void addSyncs(
      SortedMap<String, OrdersDocument> orders,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber next) {
    nodes.forEach(
        (node, entry) -> {
          String incarnation = entry.incarnation();
          Stored stored = self.documents.get(DocumentKey.orders(node));
          OrdersDocument known = entry.orders();
          boolean member = self.documents.get(DocumentKey.member(node)) != null;
          if (incarnation == null || orders.containsKey(node) || !member) {
            return;
          }
          boolean asked =
              known != null
                  && known.sync()
                  && known.number().term() == term.term()
                  && stored != null
                  && known.equals(stored.document());
          if (entry.unknown() && !asked) {
            orders.put(
                node,
                new OrdersDocument(incarnation, next, List.of(), ImmutableSortedSet.of(), true));
          } else if (!entry.unknown()
              && known != null
              && (stored == null || stored.problem() != null)) {
            orders.put(node, OrderPlanner.again(entry, incarnation, known, next));
          }
        });
  }

  private Transaction.Step write(String node, OrdersDocument document) {
    DocumentKey key = DocumentKey.orders(node);
    return Transaction.write(key, self.documents.get(key), document);
  }

  private void planWake(
      SortedMap<String, NodeTracker.Entry> nodes, @Nullable Instant recheckAt, Moment now) {
    nodes.forEach(
        (node, entry) -> {
          var seen = observations.get(node);
          boolean live = !entry.reading().ended();
          if (live && seen != null && !node.equals(self.node()) && !entry.lapsed()) {
            dueAtNanos = WakeTimes.earlier(dueAtNanos, seen.dueAtNanos());
          }
        });
    dueAtNanos = WakeTimes.earlier(dueAtNanos, wedgedNodes.wakeAtNanos());
    dueAtNanos = WakeTimes.earlier(dueAtNanos, fencing.wakeAtNanos());
    dueAtNanos = WakeTimes.earlier(dueAtNanos, announcer.wakeAtNanos());
    Instant next = Claim.earlier(recheckAt, NodeTracker.nextEnd(self, nodes, now.wall()));
    if (next != null) {
      dueAtNanos = WakeTimes.earlier(dueAtNanos, now.nanosAt(next));
    }
  }

  private void warn(String warning) {
    self.out.publish(new ClusterEvent.Warned(self.node(), warning, Warning.Kind.CONFIGURATION));
  }

  public long wakeAtNanos(Moment now) {
    if (!mayWrite(now)) {
      return Long.MAX_VALUE;
    }
    long soon = WakeTimes.earlier(history.wakeAtNanos(now), silentLeases.wakeAtNanos());
    return WakeTimes.earlier(dueAtNanos, WakeTimes.earlier(soon, succession.wakeAtNanos()));
  }
}
