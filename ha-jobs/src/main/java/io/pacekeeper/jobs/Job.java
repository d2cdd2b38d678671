package io.pacekeeper.jobs;

import io.pacekeeper.api.Names;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.JobMachine;
import io.pacekeeper.jobs.engine.JobRules;
import io.pacekeeper.jobs.engine.Schedule;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds a scheduled job, which is a {@link Resource}. It runs on one node at a time, and its runs
 * never overlap.
 *
 * <pre>{@code
 * Resource report = Job.cron("report", "0 0 3 * * *", run -> writeReport()).build();
 * }</pre>
 *
 * <p>To declare a method as a job instead, annotate it with {@link HaJob}.
 *
 * <p>A rate or delay must be at least 250 ms. A changed schedule takes effect when the job starts
 * on a node that has the new code. A new rate or delay counts from the last run.
 */
public final class Job {
  /** The work of a job. */
  @FunctionalInterface
  public interface Body {
    /**
     * Does the work of one run, and returns only when all of that work has ended. Wait for a future
     * with {@code join()} rather than {@code get()}, because an interrupt makes {@code get()} throw
     * while the work continues.
     *
     * @throws Exception to fail this run. The job's resource and its node do not count as failed
     */
    void run(JobRun run) throws Exception;
  }

  private final String id;

  /** Null if the job is turned off. */
  private final @Nullable Supplier<Schedule> schedule;

  private final Body body;
  private Consumer<Resource.Builder> settings = builder -> {};
  private int catchUp = 1;
  private boolean repeatInterrupted;
  private boolean exactlyOnce;
  private boolean makesUpForEarlier;
  private int retries;
  private Duration retryDelay = Duration.ofSeconds(10);
  private Duration stopTimeout = Duration.ofMinutes(1);
  private boolean mayOverlap;
  private @Nullable String service;
  private @Nullable Duration timeout;

  private Job(String id, @Nullable Supplier<Schedule> schedule, Body body) {
    this.id = Names.requireValid("job", id);
    this.schedule = schedule;
    this.body = Objects.requireNonNull(body, "body");
  }

  /**
   * Returns a job for the times of a cron expression: six fields as in Spring, or five as in a
   * crontab. The expression {@code -} turns the job off on this node, and with {@code @manual} the
   * job runs only on request.
   *
   * <p>The two forms differ if you give both a day of the month and a weekday. With six fields,
   * both must match, so {@code 0 0 3 13 * FRI} runs only on Friday the 13th. With five fields, one
   * match is enough, so {@code 0 3 13 * FRI} runs on every 13th and every Friday. A crontab has one
   * exception, which applies here too: if one of the two fields begins with an asterisk, both must
   * match.
   *
   * <p>If you change a schedule to {@code @manual}, the job keeps its pending retries and open due
   * times. If you change it back, the job does not catch up on the time in between.
   *
   * <p>After repeated failures, a job {@linkplain #retries moves to another node}. A job that runs
   * only on request moves only if it has a retry pending.
   */
  public static Job cron(String id, String expression, ZoneId zone, Body body) {
    return new Job(
        id, turnsOff(expression) ? null : () -> CronSchedule.parse(expression, zone), body);
  }

  /**
   * Like {@link #cron(String, String, ZoneId, Body)}, in the zone of the JVM that starts the job
   * first. The cluster keeps that zone.
   */
  public static Job cron(String id, String expression, Body body) {
    ZoneId zone = ZoneId.systemDefault();
    return new Job(
        id,
        turnsOff(expression)
            ? null
            : () -> CronSchedule.parse(expression, zone).withZoneAsDefault(),
        body);
  }

  String id() {
    return id;
  }

  static boolean turnsOff(String schedule) {
    return schedule.strip().equals("-");
  }

  /**
   * Returns a job that is due when the cluster first starts it, and then once in each period,
   * counted from that moment.
   */
  public static Job fixedRate(String id, Duration period, Body body) {
    return fixedRate(id, period, Duration.ZERO, body);
  }

  static Job fixedRate(String id, Duration period, Duration initialDelay, Body body) {
    return new Job(id, () -> new Schedule.Rate(period, initialDelay), body);
  }

  /**
   * Returns a job that is due when the cluster first starts it, and then this long after the end of
   * each run, on whichever node that ran.
   */
  public static Job fixedDelay(String id, Duration delay, Body body) {
    return fixedDelay(id, delay, Duration.ZERO, body);
  }

  static Job fixedDelay(String id, Duration delay, Duration initialDelay, Body body) {
    return new Job(id, () -> new Schedule.Delay(delay, initialDelay), body);
  }

  /**
   * Returns a job for each method of an object that is annotated with {@link HaJob}. For a job that
   * is {@linkplain Resource#isTurnedOff turned off}, the list has a placeholder that only tells the
   * cluster so. Give these placeholders to the node, too.
   *
   * @throws IllegalArgumentException if no method has the annotation, if an annotation is invalid,
   *     or if the object is a service: the node adds the jobs of a service automatically
   */
  public static List<Resource> annotated(Object object) {
    JobConstraints.requireNoService(object.getClass());
    return JobMethod.resourcesOf(object);
  }

  /**
   * Sets how many missed runs the job catches up on, from 0 to 1,000. Default 1. For example, if an
   * hourly job with a value of 2 has missed 01:00, 02:00 and 03:00, it skips 01:00, and runs 02:00
   * and then 03:00.
   *
   * <p>If the value is above 0, two kinds of jobs do not skip the older due times, but leave them
   * open for an administrator to run:
   *
   * <ul>
   *   <li>jobs with {@link #exactlyOnce};
   *   <li>jobs that {@linkplain JobRun#dueTime read their due time} and have a period of at least
   *       five minutes.
   * </ul>
   *
   * <p>With 0, a late run is skipped, but not if Pacekeeper itself has caused the delay. That is
   * the case if the run had to wait for a free thread, for the backoff after crashes, or for the
   * end of a run on a lost node.
   *
   * <p>A job does not catch up on a period in which it was turned off on every node that the status
   * lists, including nodes that are down.
   */
  public Job catchUp(int value) {
    catchUp = value;
    return this;
  }

  /**
   * Sets whether a run is repeated if a crash or a stop has interrupted it. The interrupted run may
   * already have done all of its work. Default false.
   */
  public Job repeatInterrupted(boolean value) {
    repeatInterrupted = value;
    return this;
  }

  /**
   * Sets whether each run {@linkplain JobRun#complete records its completion} in a transaction of
   * the application. The effects of that transaction then happen exactly once for each due time
   * that succeeds. This implies {@link #repeatInterrupted}. A node refuses such a job unless the
   * cluster is stored in the database of the transaction. Default false.
   */
  public Job exactlyOnce(boolean value) {
    exactlyOnce = value;
    return this;
  }

  /**
   * Declares that a successful run also does the work of earlier due times. Default false.
   *
   * <p>If a job {@linkplain JobRun#dueTime reads its due time}, Pacekeeper normally assumes that
   * each run handles only its own period. So if Monday's run fails, Monday stays open even after
   * Tuesday's run has succeeded. Set this option to turn that assumption off, for a job that uses
   * the time only as a key or for logging.
   *
   * <p>With a {@link #catchUp} above 1, failed due times stay open despite this option. The option
   * cannot be combined with {@link #exactlyOnce}.
   */
  public Job makesUpForEarlier(boolean value) {
    makesUpForEarlier = value;
    return this;
  }

  /**
   * Sets how often a run that throws is tried again. Default 0.
   *
   * <p>Retries survive a failover. The exception is logged as a warning if the run is tried again
   * or was asked to end, and otherwise as an error.
   *
   * <p>After three failures in a row, the job moves to another node. To choose another number, add
   * for example {@code resource(it -> it.migrationThreshold(5))}.
   *
   * <p>By default, a job that constraints tie to services moves more rarely, because the services
   * may have to move with it. It moves after ten minutes of failures, and then not again until a
   * run succeeds or an administrator runs {@code pk resource cleanup}.
   */
  public Job retries(int value) {
    retries = value;
    return this;
  }

  /** Sets the time between a failure and its retry. Default 10 seconds. */
  public Job retryDelay(Duration value) {
    retryDelay = Objects.requireNonNull(value, "retryDelay");
    return this;
  }

  /**
   * Sets how long a run may take before it is interrupted and {@linkplain JobRun#onCancel
   * cancelled}. The run has then failed, even if it returns normally. If the run goes on, the job
   * waits, unless it has {@link #mayOverlap}. Default: no limit.
   *
   * <p>The timeout is a mere budget for a job with {@link #makesUpForEarlier}, a fixed delay or a
   * {@link #catchUp} of 0, unless it has {@link #exactlyOnce}. A run that returns after it has
   * succeeded, because the next run goes on with the work.
   */
  public Job timeout(Duration value) {
    timeout = Objects.requireNonNull(value, "timeout");
    return this;
  }

  /**
   * Sets how long a stop of the job, as in a deployment, waits for the current run before
   * interrupting it. Default one minute. An interrupted run is no success, and has at least 10
   * seconds to end. If it takes longer while its node is shutting down, the node halts its JVM.
   *
   * <p>This timeout does not apply when the node's lease ends. The run is then interrupted at once,
   * unless it has a <em>grace period</em>, a time for which it may outlive the lease.
   *
   * <p>When a node shuts down, the run gets its full timeout, whatever the node's {@code
   * drainTimeout} and {@code operationThreads} are. The node's services stop without waiting for
   * the run, unless constraints tie them to the job.
   *
   * <p>During a deployment, a node's own value may differ from that of the release in force. The
   * release in force then determines when the node may halt. If necessary, the node interrupts the
   * run earlier, so that the run still has its 10 seconds.
   */
  public Job stopTimeout(Duration value) {
    stopTimeout = Objects.requireNonNull(value, "stopTimeout");
    return this;
  }

  /**
   * Sets whether the job abandons a run that ignores its interrupt. The next run may then overlap
   * the abandoned one. Default false.
   *
   * <p>Without this option, the job waits on its node until the run ends. The node halts its JVM if
   * it cannot wait any longer: when it has to leave the cluster, or when both its lease and the
   * run's {@linkplain #stopTimeout(Duration) grace period} end.
   *
   * <p>With this option, a run is abandoned in two cases:
   *
   * <ul>
   *   <li>The job has to stop. It abandons the run 5 seconds after the interrupt, or at once if the
   *       lease is ending.
   *   <li>The run has exceeded its {@link #timeout} by 10 seconds. The job restarts, so that later
   *       runs have a higher fencing token. The abandoned due time runs again only on request.
   * </ul>
   *
   * <p>In the second case, the job restarts on another node if there is one. A job that constraints
   * tie to services restarts on the same node instead, and the services that start after it restart
   * too. The restart is postponed while the cluster may not stop the job, as in maintenance, or
   * while three of its abandoned runs are still running on the node.
   *
   * <p>For an abandoned run, these rules apply:
   *
   * <ul>
   *   <li>It can no longer save checkpoints or commit with {@link #exactlyOnce}. If it has already
   *       committed, it counts as a success.
   *   <li>It no longer counts towards {@code jobThreads} or the limit for a connection pool.
   *   <li>It counts as crashed if the node is lost before the failure is stored.
   * </ul>
   */
  public Job mayOverlap(boolean value) {
    mayOverlap = value;
    return this;
  }

  /**
   * Changes the settings that a job shares with every resource, as in {@code resource(it ->
   * it.after("database"))}. The settings of the stop cannot be changed here.
   *
   * <p>A constraint such as {@code after} ties the job to a service. If an administrator moves that
   * service, the job stops first: at once if it is between runs, and otherwise when its run has
   * ended. But if the service fails, or a new release removes it, the service stops without waiting
   * for the job's run.
   */
  public Job resource(Consumer<? super Resource.Builder> more) {
    settings = settings.andThen(more);
    return this;
  }

  /**
   * Marks this job as a method of the given service. Failed runs then never move the job, because
   * the service would have to move with it.
   */
  Job ofService(String serviceId) {
    service = serviceId;
    return this;
  }

  /**
   * Returns the resource. Add it to every node that may run the job.
   *
   * @throws IllegalArgumentException if a setting is not valid
   */
  public Resource build() {
    if (schedule == null) {
      return Resource.turnedOffJob(id);
    }
    try {
      OperationDefinition stop =
          new OperationDefinition(
              JobRules.checked("stopTimeout", stopTimeout).plus(JobMachine.STOP_MARGIN),
              OnFail.FENCE);
      // The rules depend on the definition, which needs the agent first.
      AtomicReference<JobRules> rules = new AtomicReference<>();
      RunsLeftBehind leftBehind = new RunsLeftBehind();
      Resource.Builder builder =
          Resource.of(id, () -> new JobAgent(Objects.requireNonNull(rules.get()), body, leftBehind))
              .stop(stop.timeout(), stop.onFail())
              .job();
      settings.accept(builder);
      ResourceDefinition definition = builder.build().definition();
      if (!definition.stop().equals(stop)) {
        throw new IllegalArgumentException(
            "it has a stop of its own: set stopTimeout or mayOverlap");
      }
      if (definition.cloning() != null) {
        throw new IllegalArgumentException(
            "it runs once, so it cannot be cloned: declare a job for each shard");
      }
      rules.set(
          new JobRules(
              schedule.get(),
              catchUp,
              repeatInterrupted,
              retries,
              retryDelay,
              stopTimeout,
              mayOverlap,
              service == null ? definition.migrationThreshold() : Integer.MAX_VALUE,
              timeout,
              exactlyOnce,
              makesUpForEarlier));
      return exactlyOnce ? builder.build().withTransactions() : builder.checkpoints().build();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("job " + id + ": " + e.getMessage(), e);
    }
  }
}
