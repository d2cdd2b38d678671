package io.pacekeeper.simulator.job;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Ordering;
import com.google.common.collect.Range;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.JobRules;
import io.pacekeeper.jobs.engine.Schedule;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets some resources of a simulated cluster be jobs, and judges their runs by what the code of the
 * jobs has seen.
 */
public final class SimulatedJobs {
  private static final int ALL = 1000;

  /** A due time is abandoned after so many crashes. */
  private static final int ATTEMPTS = 5;

  /** Jobs that have their own settings, administrator and judge of due times. */
  public interface Application {
    /** Returns the settings of a job that starts, and takes over as of this time. */
    JobRules starts(String id, Instant asOf);

    /** The code of a job has returned. */
    void succeeded(String id, Instant due);
  }

  /** A call of a job's code. */
  static final class Call {
    final String process;
    final JobStatus.Run run;
    boolean returned;
    boolean finished;
    boolean beforeRestore;
    boolean hangs;
    long endsAtNanos;

    Call(String process, JobStatus.Run run) {
      this.process = process;
      this.run = run;
    }

    @Override
    public String toString() {
      return "attempt " + run.attempt() + " for " + run.dueTime() + " on " + process;
    }
  }

  final SimulatedCluster cluster;
  final SeededRandom random;
  final Duration period;
  final List<String> ids;

  /** How long each run takes, whatever happens; null for short runs that heed interrupts. */
  final @Nullable Duration length;

  final @Nullable Application application;
  private final DueTimeAccounts accounts;

  private final Map<String, Call> last = new HashMap<>();

  /** The last call of each job that has not made up for an open due time. */
  private final Map<String, Call> newest = new HashMap<>();

  /** The jobs that have saved nothing since the store went back. */
  private final Set<String> unsavedSinceRestore = new HashSet<>();

  private final Multimap<String, Range<Instant>> requested = ArrayListMultimap.create();
  private final List<JobOperations> processes = new ArrayList<>();
  private boolean mayOverlap;
  private final Set<String> toHang = new HashSet<>();
  private int calls;
  private int madeUp;
  private int pastTheLease;

  /**
   * Makes jobs of these resources in all new processes. Every other one, from the first, is set to
   * lose no run. The rest have other settings at each start, as if from another release.
   *
   * @param period about how often they run, in seconds that divide a minute, or in minutes that
   *     divide an hour
   */
  public SimulatedJobs(SimulatedCluster cluster, List<String> ids, Duration period) {
    this(cluster, ids, period, null, null);
  }

  /** Makes the jobs of an application, whose warnings are in the status. */
  public static SimulatedJobs of(
      SimulatedCluster cluster, List<String> ids, Duration period, Application application) {
    return new SimulatedJobs(cluster, ids, period, null, application);
  }

  /**
   * Makes jobs whose runs take this long and ignore their interrupts, with a delay between them.
   */
  public static SimulatedJobs withLongRuns(
      SimulatedCluster cluster, List<String> ids, Duration delay, Duration length) {
    return new SimulatedJobs(cluster, ids, delay, length, null);
  }

  private SimulatedJobs(
      SimulatedCluster cluster,
      List<String> ids,
      Duration period,
      @Nullable Duration length,
      @Nullable Application application) {
    this.application = application;
    this.length = length;
    this.cluster = cluster;
    this.random = cluster.random().fork();
    this.ids = List.copyOf(ids);
    this.period = period;
    this.accounts = new DueTimeAccounts(period, this::losesNothing);
    cluster.history().keep(accounts);
    cluster.idleJobs((id, process) -> {
      Call call = last.get(id);
      return ids.contains(id) && (call == null || call.returned || !call.process.equals(process));
    });
    cluster.wrapOperations(process -> {
      JobOperations operations = new JobOperations(this, process);
      processes.add(operations);
      return operations;
    });
    cluster
        .history()
        .keep((happening, world) -> {
          if (happening instanceof Happening.StoreWentBack || marksNewTimeline(happening)) {
            newest.values().forEach(call -> call.beforeRestore = true);
            unsavedSinceRestore.addAll(ids);
          }
          if (happening instanceof Happening.Written written) {
            written.changes().stream()
                .filter(change -> change.key().kind() == DocumentKey.Kind.CHECKPOINTS)
                .forEach(this::checkpointsChanged);
          }
        });
  }

  private void checkpointsChanged(DocumentChange change) {
    unsavedSinceRestore.remove(change.key().node());
    if (change.after() == null) {
      newest.remove(change.key().node()); // After a reset, a job begins anew.
    }
  }

  private static boolean marksNewTimeline(Happening happening) {
    return happening instanceof Happening.Written written
        && written.changes().stream()
            .anyMatch(change -> !timeline(change.after()).equals(timeline(change.before())));
  }

  /** Returns the term of the last mark for a new timeline, if this is the document of the term. */
  private static Optional<Long> timeline(@Nullable Stored stored) {
    return Optional.ofNullable(stored)
        .map(one -> one.as(TermDocument.class))
        .map(TermDocument::restored)
        .filter(rollback -> rollback.timeline() != null)
        .map(StoreRollback::term);
  }

  /** Gives the jobs that start from now on a timeout and {@code mayOverlap}. */
  public void allowOverlaps() {
    mayOverlap = true;
  }

  /** Lets the next run of each job ignore its interrupt, and never end. */
  public void hangNextRuns() {
    toHang.addAll(ids);
  }

  boolean hasGraces() {
    return length == null && period.toMinutes() > 0;
  }

  void returned(SimulatedProcess process) {
    pastTheLease += process.remaining().isNegative() ? 1 : 0;
  }

  /** Returns how many runs have ended after the lease of their node. */
  public int pastTheLease() {
    return pastTheLease;
  }

  private boolean losesNothing(String id) {
    return length == null && application == null && ids.indexOf(id) % 2 == 0;
  }

  void succeeded(String id, Instant due) {
    accounts.succeeded(id, due);
    if (application != null) {
      application.succeeded(id, due);
    }
  }

  JobRules rules(String id, Instant asOf) {
    if (application != null) {
      return application.starts(id, asOf);
    }
    Duration brief = Duration.ofMillis(500);
    if (length != null) {
      return new JobRules(
          new Schedule.Delay(period, Duration.ZERO),
          1,
          true,
          0,
          brief,
          length,
          false,
          0,
          null,
          false,
          false);
    }
    String times = hasGraces() ? "0 */" + period.toMinutes() : "*/" + period.toSeconds() + " *";
    Schedule cron = CronSchedule.parse(times + " * * * *", ZoneOffset.UTC);
    Duration timeout = mayOverlap ? period.multipliedBy(3) : null;
    if (losesNothing(id)) {
      return new JobRules(
          cron, ALL, true, 0, brief, brief, mayOverlap, Integer.MAX_VALUE, timeout, false, false);
    }
    Schedule schedule =
        random.pick(
            List.of(cron, new Schedule.Rate(period), new Schedule.Delay(period, Duration.ZERO)));
    return new JobRules(
        schedule,
        schedule instanceof Schedule.Delay ? 1 : random.below(3),
        random.chance(0.5),
        random.below(3),
        brief,
        brief,
        mayOverlap,
        Integer.MAX_VALUE,
        timeout,
        false,
        false);
  }

  Call begins(String id, String process, JobStatus.Run run) {
    calls++;
    Call call = new Call(process, run);
    call.hangs = toHang.remove(id);
    // The store may go back while its confirmation of this run is on the way to the node.
    call.beforeRestore = unsavedSinceRestore.contains(id);
    Call previous = last.put(id, call);
    require(
        previous == null || previous.returned || !cluster.canAct(previous.process),
        "RunsNeverOverlap",
        id + " begins " + call + " after " + previous);
    accounts.begins(id, run.dueTime());
    if (application != null) {
      return call;
    }
    Call before = newest.get(id);
    boolean isNew =
        before == null || (run.dueTime().isAfter(before.run.dueTime()) && !before.beforeRestore);
    if (!isNew && requested.get(id).stream().anyMatch(times -> times.contains(run.dueTime()))) {
      madeUp++;
      newest.computeIfPresent(
          id,
          (any, known) ->
              known.run.dueTime().equals(run.dueTime()) && !known.beforeRestore ? call : known);
      return call;
    }
    newest.put(id, call);
    if (before != null) {
      String what = id + " begins " + call + " after " + before;
      Duration step = Duration.between(before.run.dueTime(), run.dueTime());
      require(
          step.isZero()
              ? run.attempt() > before.run.attempt() && !before.beforeRestore
              : !step.isNegative(),
          "NoDueTimeBeginsTwice",
          what);
      boolean tooMany = before.run.dueTime().plus(period.multipliedBy(ALL)).isBefore(run.began());
      if (losesNothing(id) && !step.isZero() && !tooMany && !before.beforeRestore) {
        require(
            step.equals(period) && (before.finished || before.run.attempt() >= ATTEMPTS),
            "NoRunIsLost",
            what);
      }
    }
    return call;
  }

  /** An administrator has asked for one open due time, or else for all until now. */
  void requested(String id, @Nullable Instant one, Instant now) {
    requested.put(
        id,
        one == null ? Range.atMost(Ordering.natural().max(now, latest(id))) : Range.singleton(one));
  }

  /** Returns the latest due time that has begun. */
  Instant latest(String id) {
    Call call = newest.get(id);
    return call == null ? Instant.EPOCH : call.run.dueTime();
  }

  /** Returns how many runs have made up for an open due time. */
  public int madeUp() {
    return madeUp;
  }

  /** Fails if an active job is behind its schedule. Call it when the cluster has rested. */
  public void requireOnTime() {
    processes.forEach(JobOperations::requireOnTime);
  }

  /** Returns how long the run of a job in a process goes on. */
  public Duration restOfRun(String id, String process) {
    Call call = last.get(id);
    return call == null || call.returned || !call.process.equals(process)
        ? Duration.ZERO
        : Duration.ofNanos(call.endsAtNanos - cluster.nanos());
  }

  /** Returns whether a run of a job goes on in a living process. */
  public boolean isInRun(String id) {
    Call call = last.get(id);
    return call != null && !call.returned && !cluster.isGone(call.process);
  }

  /** Returns how many runs have begun. */
  public int calls() {
    return calls;
  }

  static void require(boolean holds, String rule, String otherwise) {
    if (!holds) {
      throw new AssertionError(rule + ": " + otherwise);
    }
  }
}
