package io.pacekeeper.api.annotation;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Role;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Lets a resource run only while the cluster is granted a ticket, with {@code pk ticket grant}. */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Ticket.List.class)
public @interface Ticket {
  /** The name of the ticket. */
  String value();

  /** What happens to the active resource when the ticket is revoked. Default: it is stopped. */
  LossPolicy lossPolicy() default LossPolicy.STOP;

  /**
   * {@link Role#PROMOTED} to apply the loss policies {@code FENCE} and {@code FREEZE} to promoted
   * instances only. Default: all instances.
   */
  Role role() default Role.STARTED;

  /** Several {@link Ticket}s. */
  @Documented
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface List {
    /** The annotations. */
    Ticket[] value();
  }
}
