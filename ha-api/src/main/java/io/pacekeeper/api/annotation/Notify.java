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
 * <p>Other resources do not wait for an {@code AFTER} notification. If a node crashes or stops its
 * resources by itself, the other instances get only {@code AFTER}, once that node's instance has
 * certainly stopped.
 *
 * <p>If the method returns a stage that outlasts the timeout, the next notification and a promotion
 * wait for that stage. The node calls the stop both before and after it completes, and halts the
 * JVM if the stop does not end it.
 *
 * <p>The instances of all clones with notifications, multiplied by the number of nodes, may be at
 * most 2,500. Clones that do not fit get no notifications, and the log warns.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Notify {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
