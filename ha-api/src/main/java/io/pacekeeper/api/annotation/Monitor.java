package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Role;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public method that checks whether an active resource works. It reports a failure by
 * returning {@code false} or by throwing an exception. It may also return a {@code
 * CompletionStage<Boolean>}, which the node waits for until the timeout. Its only possible
 * parameter is the {@link io.pacekeeper.api.Activation} of the start. A method can have several of
 * these annotations if their intervals or roles differ. See {@link
 * io.pacekeeper.api.ResourceAgent#monitor}.
 *
 * <p>If the method hangs, the node {@linkplain io.pacekeeper.api.ResourceAgent stops the resource}
 * while the method is still running. So the method must not change anything, and must not share a
 * lock with the stop method.
 *
 * <p>After such a hang, the resource is restarted or moved even if {@link #onFail} is {@code
 * IGNORE} or {@code DEMOTE}, because the next check would hang too. These settings prevent the
 * restart or move:
 *
 * <ul>
 *   <li>If the monitor's {@code onFail} is {@code BLOCK}, or if the cluster may not start and stop
 *       the resource (as with {@code managed(false)}), the resource is left alone.
 *   <li>If the stop's {@code onFail} is {@code BLOCK}, the resource is blocked, unless the node's
 *       lease is ending.
 * </ul>
 *
 * <p>A deployment can add a monitor to a resource that is already running. The new monitor first
 * runs one interval after the resource's last check, or after its start. If the resource runs on a
 * node whose old code lacks the method, the monitor always passes there.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Repeatable(Monitor.List.class)
public @interface Monitor {
  /** The time between the end of one check and the beginning of the next, such as {@code 10s}. */
  String interval();

  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";

  /** What the cluster does if the method fails or times out. Default: restart the resource. */
  OnFail onFail() default OnFail.RESTART;

  /**
   * The role in which instances are checked: {@link Role#PROMOTED} for the primary, and {@link
   * Role#UNPROMOTED} for the replicas. The default checks the replicas, and also the primary unless
   * another monitor is declared for it.
   */
  Role role() default Role.STARTED;

  /** Several {@link Monitor}s. */
  @Documented
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.METHOD)
  @interface List {
    /** The annotations. */
    Monitor[] value();
  }
}
