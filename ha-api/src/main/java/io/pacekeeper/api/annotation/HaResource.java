package io.pacekeeper.api.annotation;

import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.TargetRole;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a class as a resource, which the cluster keeps active on one node. The class needs a
 * {@link Start} and a {@link Stop} method, and may have one {@link Monitor} method. These methods
 * must be public. All annotations may also be on a superclass or an interface.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface HaResource {
  /** The id of the resource, unique in the cluster. */
  String value();

  /** The priority. Resources with a higher priority are placed first. Default 0. */
  int priority() default 0;

  /** How strongly the resource prefers to stay on its node, as a score. Default 1. */
  int stickiness() default 1;

  /** Whether the cluster keeps the resource active or stopped. Default: active. */
  TargetRole targetRole() default TargetRole.STARTED;

  /** Whether the cluster may start and stop the resource. Default true. */
  boolean managed() default true;

  /**
   * The condition for a start. Default: the cluster has a quorum, and every node that could still
   * run the resource is fenced.
   */
  Requires requires() default Requires.FENCING;

  /**
   * The number of failures after which the resource is banned from a node. With the default 0, and
   * no {@link #failureTimeout}, the third failure moves the resource, but bans no node for good.
   */
  int migrationThreshold() default 0;

  /**
   * How long after the last failure the failures on a node are forgotten, such as {@code 10min}.
   * The default {@code 0s} means five minutes, and also that the cluster tries again to start a
   * service that no node could start. With a {@link #migrationThreshold}, the default means that
   * failures are never forgotten.
   *
   * <p>Any other value turns those retries off. Because {@code 0s} selects the default and does not
   * mean "never", use a long time such as {@code 3650d} to keep failures for good.
   */
  String failureTimeout() default "0s";

  /**
   * The name of the resource's group. Default: none. The members of a group run on the same node.
   * To run the whole group on several nodes, put {@link Clone} on each member.
   */
  String group() default "";

  /**
   * The position in the group. Members start in ascending order and stop in descending order.
   * Default 0. Any other position needs a {@link #group}.
   */
  int groupPosition() default 0;

  /** Whether the resource may run on a node with bad health. Default false. */
  boolean allowUnhealthyNodes() default false;

  /**
   * What happens if the resource is found active on several nodes. Default: it is restarted on one.
   */
  MultipleActive multipleActive() default MultipleActive.STOP_START;

  /** Whether the resource keeps {@link io.pacekeeper.api.Checkpoints}. Default false. */
  boolean checkpoints() default false;
}
