package io.pacekeeper.core.policy.model;

import io.pacekeeper.core.policy.rule.Rule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A constraint to run resources on the same node, or on different ones ({@code rsc_colocation}).
 * Each string is an unparsed XML attribute, or null if it is absent.
 *
 * @param id the id of the constraint
 * @param resource {@code rsc}: the dependent resource
 * @param withResource {@code with-rsc}: the primary resource, which the dependent follows or avoids
 * @param score {@code score}: positive for together, negative for apart
 * @param role {@code rsc-role}: the dependent's role to which it applies
 * @param withRole {@code with-rsc-role}: the primary's role to which it applies
 * @param nodeAttribute {@code node-attribute}: nodes with the same value of it count as one place
 * @param influence {@code influence}: whether an active primary may move for the dependent
 * @param instance {@code rsc-instance}: the number of one instance of the dependent
 * @param withInstance {@code with-rsc-instance}: the number of one instance of the primary
 * @param sets the resource sets that it has in place of two resources
 * @param lifetime the rules of its {@code lifetime} element
 */
public record ColocationDefinition(
    String id,
    @Nullable String resource,
    @Nullable String withResource,
    @Nullable String score,
    @Nullable String role,
    @Nullable String withRole,
    @Nullable String nodeAttribute,
    @Nullable String influence,
    @Nullable String instance,
    @Nullable String withInstance,
    List<ResourceSetDefinition> sets,
    List<Rule> lifetime)
    implements ConstraintDefinition {
  public ColocationDefinition {
    sets = List.copyOf(sets);
    lifetime = List.copyOf(lifetime);
  }
}
