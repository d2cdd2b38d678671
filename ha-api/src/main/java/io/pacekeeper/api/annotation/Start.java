package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OnFail;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that starts a resource. The method returns when the resource is active,
 * or returns a {@link java.util.concurrent.CompletionStage} that completes then. The node may start
 * the same object again after a stop, so create threads, scopes and flags in this method and not in
 * the constructor. Its only possible parameter is an {@link io.pacekeeper.api.Activation}. See
 * {@link io.pacekeeper.api.ResourceAgent#start}.
 *
 * <p>If the resource has to stop while it is starting, the node interrupts the method. A mere
 * preference for another node does not cause such an interrupt.
 *
 * <p>The interrupted method must return within the rest of its own timeout plus the timeout of the
 * stop. That time is cut short if the node's lease ends, or if the node is closing and its drain
 * timeout ends.
 *
 * <p>An interrupt cannot reach the work behind a {@code CompletionStage}. So if the method has
 * returned one, the node takes these steps to end the start:
 *
 * <ul>
 *   <li>It ends the activation at once.
 *   <li>It waits for the stage for 10 seconds, or half of the stop's timeout if that is less. It
 *       does not wait once its lease is ending.
 *   <li>If the stage is still incomplete, it calls the {@link Stop} method to make the start give
 *       up.
 *   <li>When the stage has completed, it calls the {@code Stop} method for the regular stop. {@link
 *       io.pacekeeper.api.Activation#stopTimeLeft} works in both calls.
 * </ul>
 *
 * <p>A promotion is interrupted in the same way, with the {@link Demote} method in place of the
 * {@code Stop} method. If the stage of a demotion is still incomplete after the timeouts of both
 * the demotion and the stop, the node halts the JVM.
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
