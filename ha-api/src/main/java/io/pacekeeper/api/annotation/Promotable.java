package io.pacekeeper.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a resource on several nodes, and promotes one or some of its instances, such as the primary
 * of a replicated database. The class needs a {@link Promote} and a {@link Demote} method. Add
 * {@link Clone} to change how many instances there are.
 *
 * <p>A plain {@link Monitor} checks the primary and the replicas. If it sets the promotion score,
 * let it do so only in a replica.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Promotable {
  /** The number of promoted instances in the cluster. Default 1. */
  int max() default 1;

  /** The most promoted instances on one node. Default 1. */
  int nodeMax() default 1;
}
