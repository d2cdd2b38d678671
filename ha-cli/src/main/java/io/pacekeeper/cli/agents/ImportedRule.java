package io.pacekeeper.cli.agents;

import com.google.common.primitives.Ints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Rule;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.rule.AttributeExpression;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.working.Location;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingNode;
import java.util.List;
import java.util.Objects;

/** Translates a rule of a location constraint. It is never replaced by its present value. */
record ImportedRule(PacemakerCluster cib, io.pacekeeper.core.policy.rule.Rule source) {
  private static final String NODE_NAME = "#uname";

  /** Returns the rules that count. Pacemaker ignores one whose role it does not know. */
  static List<ImportedRule> of(PacemakerCluster cib, LocationDefinition location) {
    return location.rules().stream()
        .filter(
            rule ->
                rule.role() == null
                    || Objects.requireNonNullElse(Role.parse(rule.role()), Role.UNKNOWN)
                        != Role.UNKNOWN)
        .map(rule -> new ImportedRule(cib, rule))
        .toList();
  }

  int score() {
    return cib.decided().options().score(Objects.requireNonNullElse(source.score(), "0"));
  }

  /**
   * Returns the rule, or throws if no rule here has its meaning.
   *
   * @param evaluated has the nodes for which it holds under Pacemaker
   */
  Rule translate(Location evaluated) {
    if (source.score() == null && source.scoreAttribute() != null) {
      throw leftOut("takes its score from an attribute");
    }
    Rule rule =
        new Rule(
            source.any() ? Rule.Join.OR : Rule.Join.AND,
            source.expressions().stream().map(this::comparison).toList());
    for (WorkingNode node : cib.decided().nodes()) {
      if (rule.matches(node.attributes()) != Ints.contains(evaluated.nodes(), node.index())) {
        throw leftOut(
            "has another result for %s here, where case matters and numbers are compared as numbers"
                .formatted(node.name()));
      }
    }
    rule.expressions().forEach(one -> noteIfTransient(one.attribute()));
    return rule;
  }

  private Rule.Expression comparison(Expression expression) {
    if (!(expression instanceof AttributeExpression one) || one.operation() == null) {
      throw leftOut("does more than compare attributes of nodes, as a date or an inner rule does");
    }
    String operation = one.operation();
    String value = operation.endsWith("defined") ? null : one.value();
    if ("version".equals(one.type())
        || ("string".equals(one.type()) && operation.matches("[lg]te?"))) {
      throw leftOut("compares by the type " + one.type());
    } else if (!Objects.requireNonNullElse(one.valueSource(), "literal").equals("literal")) {
      throw leftOut("has a value-source");
    } else if (!one.attribute().matches(NODE_NAME + "|(#health)?[^#%\\s]*")) {
      throw leftOut("uses the attribute " + one.attribute());
    } else if (value != null && !value.matches("\\S+")) {
      // pk config could show such a rule, but not read it again.
      throw leftOut("has a value that is not one word");
    }
    return new Rule.Expression(
        one.attribute(), AttributeValue.word(Rule.Operator.class, operation), value);
  }

  private void noteIfTransient(String attribute) {
    if (!attribute.equals(NODE_NAME)
        && cib.input().nodes().stream()
            .noneMatch(
                node -> cib.values(node.attributes(), cib.context()).containsKey(attribute))) {
      cib.differences()
          .add(
              "a rule uses %s, which is no permanent attribute and is not imported: check that the nodes have it before the maintenance ends"
                  .formatted(attribute));
    }
  }

  private HaException leftOut(String reason) {
    return new HaException("its rule %s is left out, because it %s".formatted(source.id(), reason));
  }
}
