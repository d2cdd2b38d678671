package io.pacekeeper.core.controller.resources;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.controller.resources.ResourceOrders.Withdrawn;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.MemberDocument.Published;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument.Handover;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.lease.HeldGrace;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The resources on this node: carries out each order once, and monitors what is active.
 *
 * <p>New orders replace the ones before. An action that has not begun is dropped, unless the new
 * orders repeat it with the same token. An operation that is running goes on. Operations of one
 * resource never overlap, except with a monitor that the node has given up.
 *
 * <p>{@code Controller} gives it {@code orders/<node>} in step 3, and calls {@link #advance} in
 * step 4. {@link OperationStarter} asks for each call with {@code Effect.RunOperation}, and {@link
 * OperationResults} takes the answer. It writes no document: {@code Reporter} stores its state.
 * Starts and promotions begin only while the lease allows them.
 */
public final class LocalResources {
  /**
   * What this node may do now, and the definitions that apply.
   *
   * @param endingLease the settings of the node's lease if it is about to end or is over, otherwise
   *     null. The node then runs more stops at once, and waits less for a monitor that blocks a
   *     stop
   * @param holdsLease whether the node's lease, with any extension by peers, is still valid, so
   *     that no other node may start this node's resources
   * @param mayAwaitStarts whether a stop that interrupts a start, promotion or migration may wait
   *     until that operation times out. The stop's own timeout then begins only after this wait
   * @param mayAwaitRuns whether the stop of a job may wait for a run beyond the timeout of the
   *     stop. False once the application has waited long enough for the node to leave
   */
  public record Conditions(
      boolean mayBegin,
      boolean mayMonitor,
      @Nullable LeaseOptions endingLease,
      boolean holdsLease,
      boolean mayAwaitStarts,
      boolean mayAwaitRuns,
      FailureRules failures,
      Function<String, ResourceDefinition> definitions,
      Function<ResourceDefinition, Boolean> leftAlone) {

    /** Returns the same with more resources that the cluster leaves alone. */
    public Conditions withLeftAlone(Predicate<ResourceDefinition> more) {
      return new Conditions(
          mayBegin,
          mayMonitor,
          endingLease,
          holdsLease,
          mayAwaitStarts,
          mayAwaitRuns,
          failures,
          definitions,
          one -> leftAlone.apply(one) || more.test(one));
    }

    Conditions withStartsThatMayFail() {
      return new Conditions(
          mayBegin,
          mayMonitor,
          endingLease,
          holdsLease,
          mayAwaitStarts,
          mayAwaitRuns,
          failures.withStartsThatMayFail(),
          definitions,
          leftAlone);
    }

    ResourceDefinition definition(LocalResource service) {
      return definitions.apply(service.resource);
    }
  }

  /** What happens to a resource when this node has to end it. */
  public enum End {
    /** It stays as it is. */
    NONE,
    /** It stays active, but is demoted. */
    DEMOTED,
    /** It is stopped. */
    STOPPED
  }

  final LocalResourceTable table;
  private final FailureCounter failures;
  private final GivenUpActivations releases;
  private final PublishedValues published = new PublishedValues();
  private final Handovers handovers;
  private final Notifier notifier;
  private final ExternalResources external;
  private final KeptResources kept;
  private final FailedStopHalt halt;
  private final OperationResults results;
  private final OperationStarter starter;
  private final ManualOperations manualOperations = new ManualOperations(this);
  private OrderNumber consumed = OrderNumber.NONE;

  /** The instances that the DC has stopped for a restart. */
  private Set<String> restarting = Set.of();

  // What the definitions in force follow from, so that a step at rest looks at no resource.
  private @Nullable EffectiveResources effective;
  private long declarations;
  private boolean redefined;

  /**
   * Creates the resources of a node.
   *
   * @param parallel how many starts, how many monitors and how many stops run at once
   * @param timing how long things wait
   * @param stopBudget how long the halt after a failed stop waits for other stops
   */
  public LocalResources(
      String node, int parallel, TimingOptions timing, Duration stopBudget, Outbox out) {
    table = new LocalResourceTable(node, parallel, out);

    releases = new GivenUpActivations(timing.releaseTime());
    failures = new FailureCounter(table, releases, timing.restartDelay());
    handovers = new Handovers(table, failures);
    notifier = new Notifier(table);
    external = new ExternalResources(table, failures);
    kept = new KeptResources(table, external);
    halt = new FailedStopHalt(table, stopBudget);
    results =
        new OperationResults(
            table, failures, releases, manualOperations, handovers, notifier, external, halt);
    starter = new OperationStarter(table, failures, results, handovers, notifier, halt);
  }

  /** Forgets everything, for a new incarnation; no resource may be active. */
  public void reset() {
    if (isArmed()) {
      throw new IllegalStateException("a new incarnation begins while something may be active");
    }
    table.clear();
    failures.clear();
    releases.clear();
    published.clear();
    handovers.clear();
    notifier.clear();
    consumed = OrderNumber.NONE;
    restarting = Set.of();
  }

  /** Takes in the resources that were reserved for this node when it left. */
  public void keep(SortedMap<String, ResourceState> locked) {
    locked.forEach((id, state) -> table.getOrCreate(id).inheritLock(state));
  }

  /** Takes in the definitions in force. Call this in each step, before {@link #advance}. */
  @SuppressWarnings("ReferenceEquality") // Comparing all definitions would take too long.
  public void follow(NodeIdentity self, ClusterDocuments documents, NodeProfile profile) {
    if (documents.effective() != effective || profile.declarations() != declarations) {
      effective = documents.effective();
      table.kinds = effective.kinds().kinds();
      // After a wipe of the store, the reports must show the scores before anything is declared.
      if (!effective.definitions().isEmpty()) {
        table.setPrimaries(Primaries.withTheirNeeds(effective.definitions(), effective.graph()));
      }
      table.declared = profile.declared();
      declarations = profile.declarations();
      definitionsChanged();
    }
    external.follow(self, documents, profile);
  }

  /** Any definition may have changed. The next {@link #advance} compares them. */
  void definitionsChanged() {
    redefined = true;
  }

  /** Returns the resources that external agents run. */
  public ExternalResources external() {
    return external;
  }

  public LocalJobs jobs() {
    return table.jobs;
  }

  public HeldGraces graces() {
    return table.graces;
  }

  public KeptResources kept() {
    return kept;
  }

  public ActivationRecorder activations() {
    return table.activations;
  }

  public OrderNumber consumed() {
    return consumed;
  }

  /** Returns whether a stop has failed, so that the JVM is about to be halted. */
  public boolean isHalting() {
    return halt.isRequested();
  }

  /** Returns whether any resource is or could be active. */
  public boolean isArmed() {
    return table.possiblyActive() > 0;
  }

  /** Returns whether any resource that must end with the lease is or could be active. */
  public boolean isExclusivelyArmed(
      Function<String, ResourceDefinition> definitions, boolean sparesIdleJobs) {
    return shortestGraceNanos(definitions, sparesIdleJobs) != Long.MAX_VALUE;
  }

  /**
   * Returns how long this node's resources may keep running after its lease has ended. This is the
   * shortest grace period among the active resources that must not run twice, or MAX_VALUE if there
   * is no such resource.
   *
   * @param sparesIdleJobs whether a job that is between runs gets the practically endless grace
   *     period {@link HeldGrace#ENDLESS}. That is less than MAX_VALUE, so the job still keeps the
   *     watchdog armed. If the node itself fails, the JVM is then halted, and a supervisor can
   *     restart it
   */
  public long shortestGraceNanos(
      Function<String, ResourceDefinition> definitions, boolean sparesIdleJobs) {
    long shortest = Long.MAX_VALUE;
    if (isArmed()) {
      for (LocalResource service : table.services.values()) {
        long grace =
            sparesIdleJobs && service.isIdleJob()
                ? HeldGrace.ENDLESS.nanos()
                : table.graces.graceNanos(service);
        if (grace < shortest
            && service.isPossiblyActive()
            && !kept.contains(service)
            && isExclusive(definitions.apply(service.resource), service.isPromoted())) {
          shortest = grace;
          if (shortest == 0) {
            break;
          }
        }
      }
    }
    return shortest;
  }

  /**
   * Returns whether a resource must not be active twice. Only unpromoted instances of anonymous
   * clones may, and resources that do not require fencing.
   */
  public static boolean isExclusive(ResourceDefinition definition, boolean promoted) {
    return definition.requires() == Requires.FENCING
        && (!definition.isAnonymousClone() || promoted);
  }

  /** Returns whether all orders are done, except for starts that are delayed. */
  public boolean isQuiet() {
    return table.busy.values().stream().noneMatch(LocalResources::isOpen)
        && notifier.notifying().isEmpty()
        && !external.isProbing();
  }

  /** Returns how many resources have open orders that are not delayed. */
  public long outstanding() {
    return table.busy.values().stream().filter(LocalResources::isOpen).count();
  }

  /** Returns whether there are open orders, but only for resources that are slow to stop. */
  public boolean awaitsOnlySlowOnes() {
    return hasMoreOutstanding(0)
        && table.busy.values().stream()
            .filter(LocalResources::isOpen)
            .map(service -> table.declared.get(service.resource))
            .allMatch(definition -> definition != null && SlowStops.has(definition));
  }

  /** Returns whether more than so many resources have open orders. */
  public boolean hasMoreOutstanding(int count) {
    return table.busy.size() > count
        && table.busy.values().stream().filter(LocalResources::isOpen).limit(count + 1L).count()
            > count;
  }

  private static boolean isOpen(LocalResource service) {
    return service.isOutstanding() && !service.isDelayed();
  }

  /** Returns the resources that could not be stopped, if no other resource may be active. */
  public List<String> unstoppable() {
    return table.unstoppable(kept);
  }

  /** Returns whether the report has changed since the last call. */
  public boolean takeChanged() {
    return table.takeChanged();
  }

  /** Returns the states for the report. */
  public SortedMap<String, ResourceState> states() {
    ImmutableSortedMap.Builder<String, ResourceState> result = ImmutableSortedMap.naturalOrder();
    for (LocalResource service : table.services.values()) {
      ResourceState state = service.report(table.carriesPrimary(service));
      if (state != null) {
        result.put(service.id, state);
      }
    }
    return result.build();
  }

  /** Returns what the application has given up, for the report. */
  public SortedMap<String, Long> released() {
    return releases.tokens();
  }

  /** Returns the states that wait to be passed to another node. */
  public SortedMap<String, Handover> handovers() {
    return handovers.ready();
  }

  /** Returns the clones whose instances have notifications to come. */
  public SortedSet<String> notifying() {
    return notifier.notifying();
  }

  /** Returns whether an instance of a resource is or may be promoted here. */
  public boolean isPromoted(String resource) {
    return all().stream()
        .anyMatch(service -> service.isPromoted() && service.resource.equals(resource));
  }

  /** Takes in orders, if they are newer than the last ones. */
  public void order(OrdersDocument orders) {
    if (orders.number().compareTo(consumed) <= 0) {
      return;
    }
    consumed = orders.number();
    restarting = orders.restarting();
    table.markChanged();
    Map<LocalResource, Withdrawn> withdrawn = new HashMap<>();
    for (LocalResource service : table.busy.values()) {
      withdrawn.put(service, service.orders.withdraw());
    }
    table.ordered.clear();
    orders.actions().forEach(this::take);
    handovers.forgetUnwanted();
    notifier.order(orders.clones());
    withdrawn.forEach((service, former) -> service.orders.dropUnlessRepeated(former));
  }

  private void take(OrderedAction action) {
    table.ordered.put(new After(action.operation(), action.resource()), action.token());
    LocalResource service = table.getOrCreate(action.resource());
    if (service.orders.take(action)) {
      table.busy.put(service.id, service);
    }
  }

  /** Stops everything that is not kept, and drops all orders that have not begun. */
  public void stopAll(String reason) {
    endAll(reason, this::stopUnlessKept);
  }

  /** Returns what happens to a resource when the incarnation ends. */
  public End stopUnlessKept(LocalResource service) {
    return kept.contains(service) ? End.NONE : End.STOPPED;
  }

  /** Returns whether any active resource has to be stopped or demoted. */
  public boolean hasToEnd(Function<LocalResource, End> ends) {
    if (isArmed()) {
      for (LocalResource service : table.services.values()) {
        End end = service.isPossiblyActive() ? ends.apply(service) : End.NONE;
        if (end == End.STOPPED || (end == End.DEMOTED && service.isPromoted())) {
          return true;
        }
      }
    }
    return false;
  }

  /** An instance that waits for its retry when the lease ends is down from then on. */
  public void endIdleUptimes() {
    table.endUptimes(service -> !service.isPossiblyActive());
  }

  /** Stops or demotes resources, and drops all orders that have not begun. */
  public void endAll(String reason, Function<LocalResource, End> ends) {
    for (LocalResource service : table.services.values()) {
      if (service.orders.dropAll()) {
        table.markChanged();
      }
      End end = service.isPossiblyActive() ? ends.apply(service) : End.NONE;
      if ((end == End.STOPPED || !service.isPossiblyActive()) && service.uptime.end()) {
        table.markChanged();
      }
      if (end == End.STOPPED && service.orders.requireStop(reason)) {
        table.busy.put(service.id, service);
        table.markChanged();
      } else if (end == End.DEMOTED
          && service.isPromoted()
          && service.orders.requireDemotion(reason)) {
        table.busy.put(service.id, service);
        table.markChanged();
      }
    }
  }

  /** Returns what becomes of the active resources while this node leaves. */
  public Drain drain(ConstraintGraph graph, Conditions given) {
    return Drain.of(
        isArmed() ? table.services.values() : List.of(), kept, table.checkpoints, graph, given);
  }

  /** Stops these resources, and drops their orders that have not begun. */
  public void stop(List<String> ids, String reason) {
    for (String id : ids) {
      LocalResource service = table.services.get(id);
      if (service != null && service.orders.stopReason() == null) {
        stopByHand(service, reason);
      }
    }
  }

  /**
   * An operation has called {@code System.exit}, and will never return. Its resource counts as
   * active until the JVM is gone.
   */
  public void exits(long operation) {
    table.exits(operation);
  }

  /** Returns the longest timeout of a stop of these resources. */
  public Duration maxStop(List<String> ids, Conditions given) {
    Duration longest = Duration.ZERO;
    for (String id : ids) {
      Duration stop = given.definition(table.getOrCreate(id)).stop().timeout();
      longest = stop.compareTo(longest) > 0 ? stop : longest;
    }
    return longest;
  }

  /** Returns the operations that administrators can run. */
  ManualOperations manualOperations() {
    return manualOperations;
  }

  Collection<LocalResource> all() {
    return table.services.values();
  }

  @Nullable LocalResource find(String id) {
    return table.services.get(id);
  }

  /** The report has to be written again. */
  void changed() {
    table.markChanged();
  }

  /** Runs the monitors of these resources now. */
  void runNow(Set<String> resources, Moment now) {
    table.monitors.runNow(resources, now);
  }

  /** Stops a resource for an administrator, and drops its orders that have not begun. */
  void stopByHand(LocalResource service, String reason) {
    service.orders.dropStop();
    service.orders.dropAll();
    service.orders.requireStop(reason);
    table.busy.put(service.id, service);
    table.markChanged();
  }

  /** Monitors a resource once for an administrator, or calls something else in place of that. */
  void monitorByHand(
      LocalResource service,
      @Nullable Callback instead,
      Duration timeout,
      Moment now,
      Conditions given) {
    starter.monitorByHand(service, instead, timeout, now, given);
  }

  /** An operation has returned, or was refused. */
  public void returned(
      long id, @Nullable String problem, boolean refused, Moment now, Conditions given) {
    results.returned(new Input.OperationReturned(id, problem), refused, now, given);
  }

  /** An operation has returned, perhaps with the state of its resource. */
  public void returned(Input.OperationReturned result, Moment now, Conditions given) {
    results.returned(result, false, now, given);
  }

  /** The service has reported its own failure; it is handled like a failed monitor. */
  public void serviceFailed(String id, long token, String reason, Moment now, Conditions given) {
    LocalResource service = table.services.get(id);
    if (service == null || !service.holds(token)) {
      return;
    }
    results.serviceFailed(service, reason, now, given);
  }

  /** A service has published something. */
  public void publish(Input.ServicePublished news) {
    published.put(news);
    table.markChanged();
  }

  /** Returns what the active services have published. */
  public SortedMap<String, Published> published(Function<String, ResourceDefinition> definitions) {
    return published.shown(table.services, definitions);
  }

  /** The application has given up a resource. */
  public void release(String id, long token, Moment now) {
    LocalResource service = table.services.get(id);
    if (service != null
        && service.isPossiblyActive()
        && !service.isStopping()
        && service.holds(token)) {
      releases.add(id, token, now);
      table.markChanged();
    }
  }

  /** Forgets that the application has given up a resource. Returns whether it had. */
  boolean forgetRelease(LocalResource service) {
    return releases.forget(service.id);
  }

  /** The service has set its promotion score. */
  public void promotionScore(String id, long token, int score) {
    LocalResource service = table.services.get(id);
    boolean current =
        service != null
            && service.isPossiblyActive()
            && !service.isStopping()
            && (service.token() == token || service.promotion.token() == token);
    if (service == null || !current) {
      return;
    }
    if (service.promotion.scored(score, service.isDemoting())) {
      table.markChanged();
    }
  }

  /** Starts operations that are ordered or due, and interrupts those that take too long. */
  public void advance(Moment now, Conditions given) {
    if (redefined) {
      redefined = false;
      table.monitors.follow(table.services.values(), now, given);
    }
    failures.advance(now, given);
    if (releases.advance(table.services, now)) {
      table.markChanged();
    }
    external.advance(now, given);
    starter.advance(now, given);
    table.endUptimes(service -> service.staysStopped() && !restarting.contains(service.id));
    if (effective != null) {
      table.checkOvertime(effective.definitions());
    }
  }

  /** Returns when the next timeout or monitor is due; MAX_VALUE for never. */
  public long wakeAtNanos(Conditions given) {
    long wake = WakeTimes.earlier(table.wakeAtNanos(given), failures.wakeAtNanos(given));
    wake = WakeTimes.earlier(wake, external.wakeAtNanos());
    wake = WakeTimes.earlier(wake, halt.wakeAtNanos());
    wake = WakeTimes.earlier(wake, table.jobs.wakeAtNanos());
    return WakeTimes.earlier(wake, releases.wakeAtNanos());
  }
}
