package io.pacekeeper.jobs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a method as a scheduled job. The method has no parameter or one {@link JobRun}. It
 * returns {@code void} or a {@link java.util.concurrent.CompletionStage}. In the latter case, the
 * run lasts until that stage completes.
 *
 * <p>Set one of {@link #cron}, {@link #fixedRate} and {@link #fixedDelay}. A duration needs a unit,
 * as in {@code 30s}. Without Spring, create the jobs with {@link Job#annotated}. The jobs of a
 * {@code @HaResource} object need no such call: the node adds them with the object.
 *
 * <p>Where the job runs depends on the method's class:
 *
 * <ul>
 *   <li>If the class is a {@code @HaResource}, the job runs where that service is active: on the
 *       primary of a promotable service, or on any one instance of a clone. If the service fails,
 *       its stop or demotion interrupts the run and waits for it, unless the job has {@link
 *       #mayOverlap} or the service has shards.
 *   <li>Otherwise the class's {@code @Location}, {@code @Colocate} and {@code @StartAfter} apply to
 *       the job. Annotations that only services can use, such as {@code @Monitor}, are refused.
 * </ul>
 *
 * <h2>In Spring</h2>
 *
 * <ul>
 *   <li>The starter finds this annotation on beans, and resolves placeholders in its strings.
 *   <li>A rate or delay without a unit means milliseconds.
 *   <li>If this annotation sets no schedule, the method's {@code @Scheduled} supplies it. The job
 *       then runs only in JVMs with {@code @EnableScheduling}.
 *   <li>If the context has an {@code ObservationRegistry}, each run is an observation {@code
 *       pacekeeper.job.run}, whose tag {@code resource} names the job. With Micrometer Tracing,
 *       each run has a span {@code job ID}.
 * </ul>
 *
 * <p>Spring's AOP advice, such as {@code @Transactional}, applies to the method. Only
 * {@code @Async} does not.
 *
 * <ul>
 *   <li>The run fails if advice never calls the method. It also fails if the last call throws, even
 *       if advice catches the exception.
 *   <li>Advice may call the method several times, for example once for each tenant. A further call
 *       is refused once the run was interrupted or has seen that it must end, as through {@link
 *       JobRun#isAskedToEnd}. After such a refusal, the run does not count as a success.
 *   <li>If the method returns a {@code CompletionStage}, the run waits for the stages of all calls.
 *       If a stage fails, the run fails, unless retry advice has repeated that call.
 *   <li>Your own advice counts as retry advice if its class name contains {@code Retry}. In such
 *       advice, {@code proceed()} throws if the returned stage fails.
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface HaJob {
  /** The id of the job, unique among the resources of the cluster. */
  String value();

  /**
   * A cron expression: six fields as in Spring, or five as in a crontab. {@code -} turns the job
   * off. With {@code @manual}, the job runs only on request.
   */
  String cron() default "";

  /**
   * The time zone of the cron expression, such as {@code Europe/Berlin}. Default: that of the JVM
   * that starts the job first.
   */
  String zone() default "";

  /**
   * The time between two due times, which are the moments for which runs are scheduled. {@code -}
   * turns the job off.
   */
  String fixedRate() default "";

  /** The time between the end of a run and the start of the next. {@code -} turns the job off. */
  String fixedDelay() default "";

  /** See {@link Job#catchUp}. */
  int catchUp() default 1;

  /** See {@link Job#repeatInterrupted}. */
  boolean repeatInterrupted() default false;

  /**
   * See {@link Job#exactlyOnce}. In Spring, the method must be {@code @Transactional}, and the
   * starter completes the run in that transaction.
   */
  boolean exactlyOnce() default false;

  /**
   * Whether a successful run also does the work of earlier runs that have failed. If a job calls
   * {@link JobRun#dueTime}, Pacekeeper normally assumes that each run handles only its own period.
   * Set this option if the job needs the due time only as a key or for logging. See {@link
   * Job#makesUpForEarlier}.
   */
  boolean makesUpForEarlier() default false;

  /** See {@link Job#retries}. */
  int retries() default 0;

  /** See {@link Job#retryDelay}. */
  String retryDelay() default "10s";

  /** See {@link Job#timeout}. Empty for none. */
  String timeout() default "";

  /** See {@link Job#stopTimeout}. */
  String stopTimeout() default "1min";

  /** See {@link Job#mayOverlap}. */
  boolean mayOverlap() default false;
}
