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
 * <p>The node may call this method twice for one start. Suppose that a {@link Start} method has
 * returned a {@code CompletionStage}, and the node has to abort that start. If the stage does not
 * complete soon, the node calls this method to make the start give up, for example by closing its
 * client. When the stage has completed, the node calls this method again. So each call must close
 * whatever is open at that moment.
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
