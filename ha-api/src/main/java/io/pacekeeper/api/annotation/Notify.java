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
 * <p>Instances are normally notified {@code BEFORE} and {@code AFTER} an operation. There is no
 * {@code BEFORE} if the cluster did not order the stop, as when a node crashes. The other instances
 * then get only {@code AFTER}, once the instance has certainly stopped. Other resources do not wait
 * for an {@code AFTER} notification.
 *
 * <p>The method may return a {@code CompletionStage}. The next notification and any promotion wait
 * until that stage has completed, even after its timeout. If the resource has to stop while the
 * stage is overdue, the node calls the stop method twice. The first call comes at once, and must
 * make the stage complete, or the node halts the JVM. The second call follows when the stage has
 * completed.
 *
 * <p>The number of notified instances is limited. Summed over all clones and multiplied by the
 * number of nodes, it must not exceed 2,500: ten nodes allow 250 instances. Clones beyond that
 * limit get no notifications, and a warning is logged.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Notify {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
