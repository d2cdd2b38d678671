package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OnFail;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that starts a resource. It returns when the resource is active, or
 * returns a {@link java.util.concurrent.CompletionStage} that completes then. The node starts the
 * same object again later, so create threads, scopes and flags in this method. Its only possible
 * parameter is an {@link io.pacekeeper.api.Activation}. See {@link
 * io.pacekeeper.api.ResourceAgent#start}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Start {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";

  /** What the cluster does if the method fails or times out. Default: restart the resource. */
  OnFail onFail() default OnFail.RESTART;
}
