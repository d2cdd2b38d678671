package io.pacekeeper.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A preference of a resource for one node, or for all nodes that match a rule.
 *
 * @param node the node's name, or null if there is a rule
 * @param rule the rule, or null if there is a node
 * @param score the strength, from {@code -INFINITY} (never there) to {@code INFINITY} (there
 *     whenever possible)
 * @param role the role to which the preference applies; with {@link Role#PROMOTED} it decides only
 *     where an instance is promoted
 */
public record LocationConstraint(@Nullable String node, @Nullable Rule rule, int score, Role role) {
  public LocationConstraint {
    if ((node == null) == (rule == null)) {
      throw new IllegalArgumentException(
          "a location names either a node or a rule, but it has "
              + (node == null ? "neither" : "both"));
    }
    Objects.requireNonNull(role, "role");
    score = Score.clamp(score);
  }

  /** Creates a preference that applies to all roles. */
  public LocationConstraint(@Nullable String node, @Nullable Rule rule, int score) {
    this(node, rule, score, Role.STARTED);
  }

  /** Returns a preference for one node. */
  public static LocationConstraint onNode(String node, int score) {
    return new LocationConstraint(node, null, score);
  }

  /** Returns a preference for the nodes that match a rule. */
  public static LocationConstraint byRule(Rule rule, int score) {
    return new LocationConstraint(null, rule, score);
  }
}
