package io.pacekeeper.jobs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a method as a scheduled job. The method has no parameter or one {@link JobRun}. It
 * returns {@code void} or a {@link java.util.concurrent.CompletionStage}; the run then lasts until
 * that stage completes. Set one of {@link #cron}, {@link #fixedRate} and {@link #fixedDelay}. In
 * Spring, a job with none of them takes the schedule of the method's {@code @Scheduled}, and then
 * runs only on instances with {@code @EnableScheduling}.
 *
 * <p>{@code @Location}, {@code @Colocate} and {@code @StartAfter} on the class apply to all its
 * jobs. Other annotations for services are refused there. If the class is a {@code @HaResource},
 * its annotations configure that service instead, and its jobs run only on a node where the service
 * is active: on the primary of a promotable service, or on any one instance of a clone.
 *
 * <p>The Spring Boot starter finds this annotation on beans, and resolves placeholders in its
 * string values. Without Spring, call {@link Job#annotated}, or add the {@code @HaResource} object
 * to the node. A duration needs a unit, as in {@code 30s}, but in Spring a rate or delay without
 * one means milliseconds.
 *
 * <p>In Spring, advice such as {@code @Transactional} applies to the method, except {@code @Async}:
 *
 * <ul>
 *   <li>The run fails if advice skips the method, or swallows the exception of the last call.
 *   <li>Advice may call the method several times, for example once for each tenant. After the run
 *       was interrupted or has noticed the request to end, further calls are refused, and the run
 *       does not succeed.
 *   <li>If the method returns a stage, the run waits for the stages of all calls. It fails if one
 *       of them fails, unless retry advice has repeated that call.
 *   <li>Your own advice counts as retry advice if its class name contains {@code Retry}. Its {@code
 *       proceed()} then throws if the stage fails.
 * </ul>
 *
 * <p>If the Spring context has an {@code ObservationRegistry}, each run is an observation {@code
 * pacekeeper.job.run}, whose tag {@code resource} names the job. With Micrometer Tracing, each run
 * has a span {@code job ID}.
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
   * Whether a later successful run also does the work of earlier due times, although the job calls
   * {@link JobRun#dueTime}. See {@link Job#makesUpForEarlier}.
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
