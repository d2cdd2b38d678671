package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OnFail;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that starts a resource. It returns when the resource is active, or
 * returns a {@link java.util.concurrent.CompletionStage} that completes then. The node starts the
 * same object again later, so create threads, scopes and flags in this method. Its only possible
 * parameter is an {@link io.pacekeeper.api.Activation}. See {@link
 * io.pacekeeper.api.ResourceAgent#start}.
 *
 * <p>If the resource has to stop during its start, the node interrupts the method. The method then
 * has the rest of its timeout, plus the timeout of the stop, to return. Only the end of the lease,
 * or of the drain timeout when the node closes, shortens that time. A move to a node that the
 * resource merely prefers interrupts nothing.
 *
 * <p>If an interrupted start has returned a stage, its activation ends at once. The node waits for
 * the stage for 10 seconds, or half of the timeout of the stop if that is less, and then calls the
 * {@link Stop} method early. It does not wait once its lease is ending. {@link
 * io.pacekeeper.api.Activation#stopTimeLeft} works in both calls of the stop.
 *
 * <p>All this also holds for a promotion, with an early demotion. The JVM is halted if the stage of
 * a demotion outlasts the timeouts of both the demotion and the stop.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Start {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";

  /** What the cluster does if the method fails or times out. Default: restart the resource. */
  OnFail onFail() default OnFail.RESTART;
}
