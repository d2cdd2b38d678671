package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OnFail;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that promotes an active instance of a {@link Promotable} resource. Like a
 * {@link Start}, it may return a {@link java.util.concurrent.CompletionStage}. Its only possible
 * parameter is the {@link io.pacekeeper.api.Activation} of the promotion, which has its own fencing
 * token. See {@link io.pacekeeper.api.ResourceAgent#promote}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Promote {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";

  /** What the cluster does if the method fails or times out. Default: restart the resource. */
  OnFail onFail() default OnFail.RESTART;
}
