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
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Notify {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";
}
