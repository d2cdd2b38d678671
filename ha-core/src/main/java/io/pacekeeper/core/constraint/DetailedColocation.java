package io.pacekeeper.core.constraint;

import static io.pacekeeper.core.constraint.ConstraintOptions.lower;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.model.ColocationDefinition;
import java.util.List;

/**
 * A colocation with Pacemaker's further options.
 *
 * @param attribute nodes count as one place if this attribute is equal; {@code #uname} by default
 * @param influence whether the other resource may be moved for the sake of this one
 */
public record DetailedColocation(ColocationConstraint basic, String attribute, boolean influence)
    implements ExtendedConstraint {
  public DetailedColocation {
    RuleText.requireAttribute(attribute);
  }

  /** Creates one whose further options have their defaults. */
  public DetailedColocation(ColocationConstraint basic) {
    this(basic, RuleText.NODE_NAME, true);
  }

  /** Takes the further options, and refuses those that are left. */
  public static DetailedColocation of(ColocationConstraint basic, ConstraintOptions options) {
    DetailedColocation colocation =
        new DetailedColocation(
            basic,
            options.text("node-attribute", RuleText.NODE_NAME),
            options.flag("influence", true));
    options.requireNoOthers();
    return colocation;
  }

  static DetailedColocation of(String with, ConstraintOptions options) {
    return of(
        new ColocationConstraint(
            with,
            options.score("INFINITY"),
            ConstraintOptions.role(options.text("role", "started")),
            ConstraintOptions.role(options.text("with-role", "started"))),
        options);
  }

  /** Returns the further options that differ from their defaults, each after a blank. */
  public String details() {
    return (attribute.equals(RuleText.NODE_NAME) ? "" : " node-attribute=" + attribute)
        + (influence ? "" : " influence=false");
  }

  @Override
  public List<String> others() {
    return List.of(basic.with());
  }

  /**
   * Returns it for the policy engine, with the engine's names of the two resources.
   *
   * @param counts false to take its influence away
   */
  public ColocationDefinition forEngine(String id, String own, String with, boolean counts) {
    return new ColocationDefinition(
        id,
        own,
        with,
        Score.format(basic.score()),
        word(basic.role()),
        word(basic.withRole()),
        attribute.equals(RuleText.NODE_NAME) ? null : attribute,
        counts && influence ? null : "false",
        null,
        null,
        List.of(),
        List.of());
  }

  private static String word(Role role) {
    return role.name().charAt(0) + lower(role).substring(1);
  }

  @Override
  public String format() {
    return "colocation %s score=%s role=%s with-role=%s%s"
        .formatted(
            basic.with(),
            Score.format(basic.score()),
            lower(basic.role()),
            lower(basic.withRole()),
            details());
  }
}
