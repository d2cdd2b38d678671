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
 * <p>If the other resource starts again, for example after a crash, this resource is restarted. As
 * in Pacemaker, the stop of this resource may overlap with the start of the other. This resource is
 * not restarted while it is in maintenance or unmanaged, or when only the promoted role of the
 * other passes to another instance.
 *
 * <p>If the other resource is a clone with a blocked instance, this resource does not wait for that
 * instance, provided that another instance runs or that the ordering is not mandatory.
 *
 * <p>If the other resource is an anonymous clone that runs, but fails to start on one node:
 *
 * <ul>
 *   <li>This resource waits for the retries of that start only if the clone is promotable, or has
 *       {@code ordered}, {@code min} or {@link Notify}.
 *   <li>If the clone has none of these settings and no {@code max}, this resource avoids the failed
 *       node instead. It also avoids a node on which the clone is waiting for another dependent
 *       resource to stop.
 *   <li>A {@link Location} of {@code INFINITY} keeps this resource from avoiding a node for either
 *       reason.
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
