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
 * <p>The state is passed only to the very next start of the resource, so it is never outdated. That
 * start has a new fencing token. A node holds at most 256 KiB of state for resources that have not
 * started yet. Anonymous and promotable clones cannot migrate.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MigrateTo {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
