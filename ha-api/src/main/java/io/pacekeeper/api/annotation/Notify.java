package io.pacekeeper.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that is told what happens to the instances of a clone. It takes a {@link
 * io.pacekeeper.api.Notification}, and may take an {@link io.pacekeeper.api.Activation} before
 * that. See {@link io.pacekeeper.api.ResourceAgent#notified}.
 *
 * <p>Other resources do not wait for an {@code AFTER} notification. If a node crashes, or stops its
 * resources without an order from the cluster, the other instances get no {@code BEFORE}
 * notification. They get {@code AFTER} once that node's instance has certainly stopped.
 *
 * <p>If the method returns a {@code CompletionStage} that is incomplete at the timeout, the next
 * notification and any promotion wait for that stage. If the resource stops meanwhile, the node
 * calls the stop method twice: at once, and again when the stage has completed. If the first call
 * does not make the stage complete, the node halts the JVM.
 *
 * <p>The number of instances of all clones with notifications, multiplied by the number of nodes,
 * may be at most 2,500. Clones beyond that limit get no notifications, and a warning is logged.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Notify {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
