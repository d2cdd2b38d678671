package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Role;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts this resource after another resource or group has started, and stops this resource before
 * the other stops.
 *
 * <p>If the other resource starts again, for example after a crash, this resource is restarted too.
 * As in Pacemaker, this resource may then still be stopping while the other is already starting.
 * There is no such restart in these cases:
 *
 * <ul>
 *   <li>This resource is in maintenance, or the cluster may not start and stop it (as with {@code
 *       managed(false)}).
 *   <li>The other resource has only changed its primary.
 * </ul>
 *
 * <p>If the other resource is a clone, this resource normally waits for the instances that are
 * starting. It does not wait for a blocked instance, provided that another instance runs or that
 * the ordering is not mandatory.
 *
 * <p>Suppose that the other resource is an anonymous clone (one whose instances have no numbers)
 * that runs on node1, but fails to start on node2:
 *
 * <ul>
 *   <li>If the clone is promotable, or has {@code ordered}, {@code min} or {@link Notify}, this
 *       resource waits while the start on node2 is retried. Otherwise it does not wait.
 *   <li>If this resource does not wait and the clone has no {@code max}, this resource avoids
 *       node2. It likewise avoids a node on which the clone is waiting for some other dependent
 *       resource to stop.
 *   <li>This resource never avoids a node that it prefers with a {@link Location} of {@code
 *       INFINITY}.
 * </ul>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(StartAfter.List.class)
public @interface StartAfter {
  /** The id of the other resource, or the name of a group. */
  String value();

  /** How strict the order is. Default {@link OrderKind#MANDATORY}. */
  OrderKind kind() default OrderKind.MANDATORY;

  /**
   * Whether the resources stop in the reverse order. Default true. Has no effect with {@link
   * OrderKind#SERIALIZE}.
   */
  boolean symmetrical() default true;

  /**
   * {@link Role#PROMOTED} to wait until the other resource is promoted. Default {@link
   * Role#STARTED}: until it is started.
   */
  Role role() default Role.STARTED;

  /** Several {@link StartAfter}s. */
  @Documented
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface List {
    /** The annotations. */
    StartAfter[] value();
  }
}
