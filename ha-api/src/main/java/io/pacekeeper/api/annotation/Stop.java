package io.pacekeeper.api.annotation;

import io.pacekeeper.api.OnFail;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the public method that stops a resource. The method returns when the resource is inactive,
 * or returns a {@link java.util.concurrent.CompletionStage} that completes then. It must succeed if
 * there is nothing to stop. Its only possible parameter is the {@link io.pacekeeper.api.Activation}
 * of the start. See {@link io.pacekeeper.api.ResourceAgent#stop}.
 *
 * <p>The node may call this method twice. That happens if it has interrupted a {@link Start}
 * method, and the {@code CompletionStage} of that start does not complete. The first call is to
 * make the start give up, and the second follows when the stage has completed. So each call must
 * close whatever is open at that moment.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Stop {
  /** The timeout, such as {@code 500ms}, {@code 20s} or {@code 1min}. Default 20 seconds. */
  String timeout() default "20s";

  /**
   * What the cluster does if the method fails or times out. Default: fence the node, which halts
   * its JVM.
   */
  OnFail onFail() default OnFail.FENCE;
}
