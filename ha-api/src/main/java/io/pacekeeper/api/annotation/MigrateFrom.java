package io.pacekeeper.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that starts the resource with the state that {@link MigrateTo} returned
 * on another node. It takes a {@code byte[]}, and may take an {@link io.pacekeeper.api.Activation}
 * before that. See {@link io.pacekeeper.api.ResourceAgent#migrateFrom}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MigrateFrom {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
