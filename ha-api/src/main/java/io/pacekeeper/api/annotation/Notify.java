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
 * <p>Instances are normally notified {@code BEFORE} and {@code AFTER} an operation. Other resources
 * do not wait for an {@code AFTER} notification. If a node crashes, or stops its resources without
 * an order from the cluster, the other instances get only {@code AFTER}, once that node's instance
 * has certainly stopped.
 *
 * <p>The method may return a {@code CompletionStage}. If that stage is still incomplete at the
 * timeout, the next notification and any promotion wait for it. If the resource has to stop
 * meanwhile, the node calls the stop method at once, and again when the stage has completed. The
 * first call must make the stage complete, or the node halts the JVM.
 *
 * <p>Notifications have a limit: the instances of all clones that use them, multiplied by the
 * number of nodes, must not exceed 2,500. Clones beyond that limit get no notifications, and a
 * warning is logged.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Notify {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
