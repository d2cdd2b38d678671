package io.pacekeeper.core.constraint;

import static io.pacekeeper.core.constraint.ConstraintOptions.lower;

import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.rule.AttributeExpression;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.working.Discovery;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A location constraint whose rule is evaluated as in Pacemaker.
 *
 * @param scoreAttribute the node attribute whose value replaces {@code score}, or null
 * @param discovery on which nodes the cluster probes the resource, that is, checks whether it
 *     already runs there. Turning probes off does not keep the cluster from stopping an instance
 *     that it has started
 * @param zone the time zone of the rule's dates; stored, so that all nodes agree
 */
public record RuleLocation(
    Rule rule,
    int score,
    @Nullable String scoreAttribute,
    Role role,
    Discovery discovery,
    ZoneId zone)
    implements ExtendedConstraint {
  public RuleLocation {
    if (scoreAttribute != null) {
      RuleText.requireAttribute(scoreAttribute);
    }
    if (discovery != Discovery.ALWAYS && role == Role.PROMOTED) {
      throw new IllegalArgumentException(
          "resource-discovery holds for all roles: leave the role out");
    } else if (discovery == Discovery.NEVER
        && (scoreAttribute != null || score > -Score.INFINITY)) {
      throw new IllegalArgumentException(
          "resource-discovery=never needs the score -INFINITY, because nothing runs where it was not probed");
    }
  }

  /** Takes the options of a location, and refuses those that are left. */
  public static RuleLocation of(Rule rule, ConstraintOptions options) {
    String attribute = options.text("score-attribute");
    if (attribute != null && options.text("score") != null) {
      throw new IllegalArgumentException("a rule has both score and score-attribute: remove one");
    }
    RuleLocation location =
        new RuleLocation(
            rule,
            options.score("INFINITY"),
            attribute,
            ConstraintOptions.role(options.text("role", "started")),
            options.word("resource-discovery", Discovery.ALWAYS),
            zone(options.text("time-zone", "UTC")));
    options.requireNoOthers();
    return location;
  }

  private static ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "unknown time-zone '" + name + "': write one such as Europe/Berlin or UTC", e);
    }
  }

  /** Returns its discovery and its time zone if they matter, each after a blank. */
  public String details() {
    return (discovery == Discovery.ALWAYS ? "" : " resource-discovery=" + lower(discovery))
        + (RuleText.hasDates(rule) ? " time-zone=" + zone : "");
  }

  /** Returns the nodes that it names. */
  public List<String> nodes() {
    List<String> nodes = new ArrayList<>();
    for (Expression one : RuleText.leaves(rule)) {
      if (one instanceof AttributeExpression it
          && it.attribute().equals(RuleText.NODE_NAME)
          && it.value() != null) {
        nodes.add(it.value());
      }
    }
    return nodes;
  }

  @Override
  public List<String> others() {
    return List.of();
  }

  @Override
  public String format() {
    return "location %s role=%s%s rule %s"
        .formatted(
            scoreAttribute == null
                ? "score=" + Score.format(score)
                : "score-attribute=" + scoreAttribute,
            lower(role),
            details(),
            RuleText.format(rule));
  }
}
