package io.pacekeeper.jobs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a method as a scheduled job. The method has no parameter or one {@link JobRun}. It
 * returns {@code void}, or a {@link java.util.concurrent.CompletionStage} with which the run ends.
 * Set one of {@link #cron}, {@link #fixedRate} and {@link #fixedDelay}. In Spring, a job with none
 * of them takes the schedule of the method's {@code @Scheduled}.
 *
 * <p>{@code @Location}, {@code @Colocate} and {@code @StartAfter} on the class apply to all its
 * jobs, and the other annotations of a service are refused there. If the class is a
 * {@code @HaResource}, all annotations belong to that service, and its jobs run only beside it:
 * beside the primary of a promotable service, or once beside any instance of a clone.
 *
 * <p>The Spring Boot starter finds this annotation on beans, and resolves placeholders in its
 * string values. Elsewhere, call {@link Job#annotated}, or give the service to the node. A duration
 * needs a unit, as in {@code 30s}, but in Spring a rate or delay without one means milliseconds.
 *
 * <p>In Spring, advice such as {@code @Transactional} applies, except {@code @Async}. A run fails
 * if advice skips the method or swallows the exception of its last call. Advice may call the method
 * several times, as for each tenant or for a retry. Once the run was interrupted or has seen that
 * it is asked to end, further calls are refused, and the run does not succeed. A run lasts until
 * the stages of all calls are complete. It fails if one of them fails, unless retry advice has
 * repeated that call. Advice of your own counts as such if its class has {@code Retry} in its name,
 * and then gets the failure of a stage as an exception of {@code proceed()}.
 *
 * <p>A job that takes the schedule of {@code @Scheduled} runs only on instances with
 * {@code @EnableScheduling}. With an {@code ObservationRegistry}, each run is an observation {@code
 * pacekeeper.job.run}, whose tag {@code resource} names the job. With Micrometer Tracing, it has a
 * span {@code job ID}.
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

  /** See {@link Job#makesUpForEarlier}. */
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
