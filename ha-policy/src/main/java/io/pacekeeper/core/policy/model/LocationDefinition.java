package io.pacekeeper.core.policy.model;

import io.pacekeeper.core.policy.rule.Rule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A preference of resources for nodes ({@code rsc_location}).
 *
 * @param nodes several nodes that get the score, in place of one constraint for each; a CIB has
 *     none
 */
public record LocationDefinition(
    String id,
    @Nullable String resource,
    @Nullable String pattern,
    @Nullable String node,
    @Nullable String score,
    @Nullable String role,
    @Nullable String discovery,
    List<Rule> rules,
    List<ResourceSetDefinition> sets,
    List<Rule> lifetime,
    List<String> nodes)
    implements ConstraintDefinition {
  public LocationDefinition {
    rules = List.copyOf(rules);
    sets = List.copyOf(sets);
    lifetime = List.copyOf(lifetime);
    nodes = List.copyOf(nodes);
  }

  /** Creates a preference as a CIB has it: for one node, or by rules. */
  public LocationDefinition(
      String id,
      @Nullable String resource,
      @Nullable String pattern,
      @Nullable String node,
      @Nullable String score,
      @Nullable String role,
      @Nullable String discovery,
      List<Rule> rules,
      List<ResourceSetDefinition> sets,
      List<Rule> lifetime) {
    this(id, resource, pattern, node, score, role, discovery, rules, sets, lifetime, List.of());
  }
}
