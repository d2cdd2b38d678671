package io.pacekeeper.core.controller.resources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.RunLimits;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that this node keeps for its active jobs, in addition to the state of any service:
 * permits to run, warnings, and stops that wait for a run.
 *
 * <p>A run needs a permit. Permits are limited for the whole node, and also for each connection
 * pool, so that the jobs of one full pool do not delay the jobs of other pools.
 *
 * <p>Warnings, such as that a job is overdue, come from the job's own node. The other nodes do not
 * know the job's timeout, and do not watch its checkpoints.
 *
 * <p>The stop of a job may wait a long time for a run to end. The node reports this wait, so that
 * the DC does not take the node for stuck as long as it still reads new orders. A standalone node,
 * which has no cluster, waits for the run even beyond its {@code drainTimeout}. Its lock on its
 * folder keeps another JVM from starting the job meanwhile.
 *
 * <p>See {@code docs/design/jobs.md#failures-crashes-and-stops}.
 */
public final class LocalJobs {
  /** All jobs of a node can fail together, and the report has to stay small. */
  private static final int MAX_WARNINGS = 20;

  /** How long a job that is to move begins no run, so that the DC can order its stop again. */
  private static final long FOR_THE_MOVE = Duration.ofSeconds(2).toNanos();

  private final LocalResourceTable table;
  private final SortedMap<LocalResource, String> warnings =
      new TreeMap<>(Comparator.comparing(job -> job.id));

  /** The jobs whose warnings are not reported, because they are paused. */
  private final Set<LocalResource> silent = new HashSet<>();

  private final Map<LocalResource, Long> openTimes = new HashMap<>();
  private final Set<LocalResource> permitted = new HashSet<>();
  private final Map<LocalResource, RunLimits.Pool> pools = new HashMap<>();

  /** Has a pool once for each permitted job that uses it. */
  private final Multiset<RunLimits.Pool> inUse = HashMultiset.create();

  /** The jobs that ask for a permit, in that order, and since when they lack only room. */
  private final Map<LocalResource, @Nullable Long> asking = new LinkedHashMap<>();

  /** Those of them that have been told that they wait for the end of a pause. */
  private final Set<LocalResource> toldOfPause = new HashSet<>();

  /** The due times of the runs that stops wait for. */
  private final Map<LocalResource, Instant> awaited = new LinkedHashMap<>();

  /** The jobs that are to move after a run, and from when the next one may begin all the same. */
  private final Map<LocalResource, Long> moving = new HashMap<>();

  LocalJobs(LocalResourceTable table) {
    this.table = table;
  }

  /**
   * Returns how long the stops on this node may have to wait for a run, here or on another node.
   */
  public Duration longestTiedStop(EffectiveResources effective) {
    Set<String> here = new HashSet<>();
    table.services.forEach((name, service) -> {
      if (service.isPossiblyActive()) {
        here.add(InstanceName.resource(name));
      }
    });
    ConstraintGraph graph = effective.graph();
    return effective.definitions().values().stream()
        .filter(job -> job.handling().job() && graph.isTied(job.id()))
        .filter(job ->
            here.contains(job.id())
                || graph.endingAfter(List.of(job.id())).stream()
                    .anyMatch(act -> here.contains(act.resource())))
        .map(job -> job.stop().timeout())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Returns when a job that has paused for its move may run again. */
  long wakeAtNanos() {
    return moving.values().stream().reduce(Long.MAX_VALUE, WakeTimes::earlier);
  }

  /** Takes in news, unless its activation has stopped. */
  public void take(Input.OfJob news, Moment now, LocalResources.Conditions given) {
    LocalResource service = table.services.get(news.resource());
    if (service == null || !service.isPossiblyActive() || !service.holds(news.token())) {
      return;
    }
    switch (news) {
      case Input.JobWarns warns -> {
        warnings.compute(service, (job, former) -> warns.text().isEmpty() ? null : warns.text());
        table.markChanged();
      }
      case Input.JobHasOpenTimes open -> openTimes.put(service, open.count());
      case Input.JobFailed run ->
          table.out.publish(
              new ClusterEvent.JobFailed(
                  table.node, service.id, run.dueTime(), run.error(), run.timedOut()));
      case Input.StopAwaitsRun awaits -> awaited.put(service, awaits.dueTime());
      case Input.JobAsksForRestart _ -> restart(service, now, given);
      case Input.PermitAsked asked -> {
        pools.compute(service, (job, former) -> asked.pool());
        asking.put(service, null);
      }
      case Input.PermitReturned _ -> {
        endPermit(service);
        service.setIdleJob(true);
        if (service.setInRun(false)) {
          moving.put(service, now.nanos() + FOR_THE_MOVE);
          table.markChanged();
        }
      }
    }
  }

  /**
   * Every DC restarts a resource that is reported as failed, even without a failure that counts.
   */
  private void restart(LocalResource job, Moment now, LocalResources.Conditions given) {
    ResourceDefinition definition = given.definition(job);
    // Otherwise no stop would come, and the job would look failed even after its run has ended.
    boolean managed = definition.managed() && !given.leftAlone().apply(definition);
    if (managed && job.phase() == Phase.STARTED && !job.isChanging()) {
      job.becomeFailed();
      job.failures.forgetIgnored();
      table.activations.ended(job, now.wall());
      table.markChanged();
    }
  }

  /**
   * Decides which runs may begin. A pause counts at once, because the stop that it causes may wait
   * for other resources, or for the end of maintenance.
   */
  public void permitRuns(
      int room,
      Supplier<ConstraintGraph> graph,
      @Nullable StoreRollback restored,
      @Nullable Duration sinceLostLeases,
      Moment now,
      LocalResources.Conditions given) {
    moving.values().removeIf(until -> now.nanos() - until >= 0);
    if (asking.isEmpty() && permitted.isEmpty()) {
      return;
    }
    JobNeeds needs = new JobNeeds(table, graph.get());
    // Sort by id to stay deterministic, because the order of the set differs between JVMs.
    permitted.stream()
        .filter(job -> !job.isToStop() && needs.lacksItsShard(job, given))
        .sorted(Comparator.comparing(job -> job.id))
        .forEach(job -> restart(job, now, given));
    for (var all = asking.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<LocalResource, @Nullable Long> entry = all.next();
      LocalResource job = entry.getKey();
      long since = Objects.requireNonNullElse(entry.getValue(), now.nanos());
      RunLimits.Pool pool = pools.get(job);
      boolean paused = isPaused(job, given);
      if (paused ? toldOfPause.add(job) : toldOfPause.remove(job)) {
        table.out.add(new Effect.JobPaused(job.id, job.token(), paused));
      }
      if (paused) {
        entry.setValue(null);
      } else if (permitted.size() >= room
          || moving.containsKey(job)
          || (pool != null && inUse.count(pool) >= pool.runs())
          || !needs.areMet(job)) {
        entry.setValue(since);
      } else {
        all.remove();
        if (pool != null) {
          inUse.add(pool);
        }
        permitted.add(job);
        job.setIdleJob(false);
        table.out.add(
            new Effect.RunPermitted(
                job.id,
                job.token(),
                Duration.ofNanos(now.nanos() - since),
                graph.get().isTied(job.resource)
                    && graph.get().affectedBy(job.resource).findAny().isPresent(),
                restored == null ? null : restored.lastDueTime(),
                restored == null ? null : restored.apartAt(),
                sinceLostLeases,
                restored == null ? null : restored.waitsEndedAt()));
      }
    }
  }

  private void endPermit(LocalResource job) {
    RunLimits.Pool pool = pools.remove(job);
    if (permitted.remove(job) && pool != null) {
      inUse.remove(pool);
    }
  }

  /** Drops a stop that is not to disturb a run, if the job is in one. */
  void spareRun(LocalResource service) {
    OrderedAction stop = service.orders.stop();
    if (stop != null
        && stop.whenIdle()
        && service.orders.stopReason() == null
        && permitted.contains(service)) {
      service.orders.dropStop();
      service.orders.dropStart();
      service.setInRun(true);
      table.markChanged();
    }
  }

  /** Follows pauses, which end the warning of a job once it is in no run. Call it in each step. */
  public void silencePaused(LocalResources.Conditions given) {
    for (LocalResource job : warnings.keySet()) {
      boolean rests = isPaused(job, given) && !permitted.contains(job);
      if (rests ? silent.add(job) : silent.remove(job)) {
        table.markChanged();
      }
    }
  }

  private static boolean isPaused(LocalResource job, LocalResources.Conditions given) {
    return given.definition(job).targetRole() == TargetRole.STOPPED;
  }

  /** Returns whether a stop goes on although its time is over. */
  boolean prolongs(LocalResource service, LocalResources.Conditions given) {
    // The guard knows when a grace ends.
    boolean safe = given.holdsLease() || table.graces.graceNanos(service) > 0;
    if (!safe || !given.mayAwaitRuns() || !awaited.containsKey(service)) {
      return false;
    }
    if (!service.isProlonged()) {
      service.prolong();
      table.markChanged();
      table.out.publish(
          new ClusterEvent.Warned(table.node, waitOf(service), Warning.Kind.RESOURCE));
    }
    return true;
  }

  private String waitOf(LocalResource job) {
    return "the stop of job %s on %s waits for its run for %s, which ignores its interrupt: end what it waits for or, if all other work of that JVM may be cut off, halt it with pk fence node %s"
        .formatted(job.id, table.node, awaited.get(job), table.node);
  }

  /** Returns whether the start of a job waits for a run that may go on elsewhere. */
  public boolean awaitsRun() {
    return table.busy.values().stream().anyMatch(LocalResource::awaitsRun);
  }

  long openTimes(LocalResource service) {
    return openTimes.getOrDefault(service, 0L);
  }

  /** Asks a job to forget its setbacks and what it warns of. Returns whether it has any. */
  boolean cleanUp(LocalResource service, boolean named) {
    boolean any = warnings.containsKey(service) || openTimes(service) > 0;
    if (any) {
      table.out.add(new Effect.JobCleanedUp(service.id, service.token(), named));
    }
    return any;
  }

  void stopped(LocalResource service) {
    warnings.remove(service);
    silent.remove(service);
    openTimes.remove(service);
    asking.remove(service);
    toldOfPause.remove(service);
    awaited.remove(service);
    moving.remove(service);
    service.setInRun(false);
    service.setIdleJob(false);
    endPermit(service);
    table.graces.stopped(service);
  }

  /** Returns what the report says of the jobs. */
  public ReportDocument.Jobs report() {
    List<String> waits =
        awaited.keySet().stream().filter(LocalResource::isProlonged).map(this::waitOf).toList();
    List<String> texts = new ArrayList<>(waits);
    texts.addAll(table.awaitedGraces.warnings());
    texts.addAll(Maps.filterKeys(warnings, job -> !silent.contains(job)).values());
    if (texts.size() > MAX_WARNINGS) {
      texts.subList(MAX_WARNINGS, texts.size()).clear();
      texts.add("more jobs on " + table.node + " have warnings: see pk job list");
    }
    return new ReportDocument.Jobs(texts, !waits.isEmpty() || table.hasOvertime());
  }
}
