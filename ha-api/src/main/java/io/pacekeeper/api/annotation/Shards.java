package io.pacekeeper.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a resource as shards: numbered instances that are active once each, and that the cluster
 * spreads evenly over its nodes.
 *
 * <p>All shards in a JVM share the annotated object, so each annotated method needs an {@link
 * io.pacekeeper.api.Activation} parameter. {@link io.pacekeeper.api.Activation#instance} is the
 * number of the shard, from 0.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Shards {
  /** The number of shards, 1 to 10,000. */
  int value();

  /**
   * The previous number of shards, to change it. The cluster adopts the new number only if it now
   * has exactly this many shards. Otherwise it keeps its number, because a change gives most keys
   * to other shards.
   */
  int from() default 0;
}
