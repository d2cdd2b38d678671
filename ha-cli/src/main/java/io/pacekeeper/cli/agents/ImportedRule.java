package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.rule.AttributeExpression;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.working.Role;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Translates the rule of a Pacemaker location constraint. The result is a Pacekeeper rule, so the
 * cluster keeps evaluating it after the import.
 *
 * <p>A rule is left out of the import if it has any of these:
 *
 * <ul>
 *   <li>a {@code value-source}
 *   <li>a space or parenthesis in a value
 *   <li>a time without a day
 *   <li>{@code seconds} in a {@code date_spec}
 *   <li>a built-in attribute such as {@code #is_dc}
 * </ul>
 */
record ImportedRule(PacemakerCluster cib, Rule source) {

  /** Returns the rules that count. Pacemaker ignores one whose role it does not know. */
  static List<ImportedRule> of(PacemakerCluster cib, LocationDefinition location) {
    return location.rules().stream()
        .filter(rule ->
            rule.role() == null
                || Objects.requireNonNullElse(Role.parse(rule.role()), Role.UNKNOWN)
                    != Role.UNKNOWN)
        .map(rule -> new ImportedRule(cib, rule))
        .toList();
  }

  int score() {
    return cib.decided().options().score(Objects.requireNonNullElse(source.score(), "0"));
  }

  @Nullable String scoreAttribute() {
    return source.score() == null ? source.scoreAttribute() : null;
  }

  /** Returns the rule as it is stored, or throws if no rule here has its meaning. */
  Rule translate() {
    Rule rule;
    try {
      rule = RuleText.parse(RuleText.format(source));
    } catch (IllegalArgumentException e) {
      throw new HaException(
          "its rule %s is left out: %s".formatted(source.id(), e.getMessage()), e);
    }
    for (Expression one : RuleText.leaves(rule)) {
      if (one instanceof AttributeExpression comparison) {
        noteIfTransient(comparison.attribute());
      }
    }
    Optional.ofNullable(scoreAttribute()).ifPresent(this::noteIfTransient);
    if (RuleText.hasDates(rule)) {
      cib.differences()
          .add(
              "the dates of rules keep the time zone of this host, " + cib.decided().time().zone());
    }
    return rule;
  }

  private void noteIfTransient(String attribute) {
    if (!attribute.matches("#uname|#kind")
        && cib.input().nodes().stream()
            .noneMatch(
                node -> cib.values(node.attributes(), cib.context()).containsKey(attribute))) {
      cib.differences()
          .add(
              "a rule uses %s, which is no permanent attribute and is not imported: check that the nodes have it before the maintenance ends"
                  .formatted(attribute));
    }
  }
}
