package io.pacekeeper.api.annotation;

import io.pacekeeper.api.Role;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a resource prefer or avoid a node, or all nodes whose attributes match a rule. Give either
 * {@link #node} or {@link #rule}.
 *
 * <pre>{@code
 * @Location(node = "node1", score = 100)
 * @Location(rule = "zone eq west", score = -Score.INFINITY)
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Location.List.class)
public @interface Location {
  /** The name of the node. */
  String node() default "";

  /** The rule, such as {@code zone eq west}. See {@link io.pacekeeper.api.Rule#parse}. */
  String rule() default "";

  /**
   * The strength of the preference, from {@code -Score.INFINITY} (never there) to {@code
   * Score.INFINITY} (there whenever possible).
   */
  int score();

  /**
   * The role to which the preference applies. Default: any. With {@link Role#PROMOTED} it decides
   * only where an instance is promoted.
   */
  Role role() default Role.STARTED;

  /** Several {@link Location}s. */
  @Documented
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface List {
    /** The annotations. */
    Location[] value();
  }
}
