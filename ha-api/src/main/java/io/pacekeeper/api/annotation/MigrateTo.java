package io.pacekeeper.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that returns the state to take along when the resource moves, as a {@code
 * byte[]}. It may take an {@link io.pacekeeper.api.Activation}. The class also needs a {@link
 * MigrateFrom} method. See {@link io.pacekeeper.api.ResourceAgent#migrateTo}.
 *
 * <p>The state goes only to the next start of the resource, which has a new fencing token, so the
 * state is never outdated. A node holds at most 256 KiB of states for resources that have yet to
 * start. Anonymous and promotable clones cannot migrate.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MigrateTo {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
