package io.pacekeeper.core.constraint;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A constraint that administrators can make, and code cannot declare. It is stored as the text of
 * an override, under the name of the resource or group that it constrains.
 *
 * <p>See {@code docs/design/scheduler.md#one-constraint-graph}.
 */
public sealed interface ExtendedConstraint permits ActionOrder, DetailedColocation, RuleLocation {
  /** The prefix of the override; the id of the constraint follows. */
  String PREFIX = "constraint.";

  /** Returns whether an override is such a constraint, readable or not. */
  static boolean isOne(String name, String value) {
    return name.startsWith(PREFIX)
        && (value.startsWith("order ")
            || value.startsWith("colocation ")
            || value.startsWith("location "));
  }

  /**
   * Reads the value of an override.
   *
   * @throws IllegalArgumentException if it is none, with what it must be
   */
  static ExtendedConstraint parse(String value) {
    List<String> words = List.of(value.trim().split("\\s+"));
    int rule = words.indexOf("rule");
    if (words.get(0).equals("location") && rule > 0) {
      return RuleLocation.of(
          RuleText.parse(String.join(" ", words.subList(rule + 1, words.size()))),
          new ConstraintOptions(words.subList(1, rule)));
    } else if (words.size() < 2 || !words.get(0).matches("order|colocation")) {
      throw new IllegalArgumentException(
          "it must be 'order RESOURCE', 'colocation RESOURCE' or 'location rule EXPRESSION'");
    }
    ConstraintOptions options = new ConstraintOptions(words.subList(2, words.size()));
    return words.get(0).equals("order")
        ? ActionOrder.of(words.get(1), options)
        : DetailedColocation.of(words.get(1), options);
  }

  /** Returns the constraint of an override, or null if it is none or cannot be read. */
  static @Nullable ExtendedConstraint orNull(String name, String value) {
    try {
      return isOne(name, value) ? parse(value) : null;
    } catch (IllegalArgumentException unreadable) {
      return null; // The status warns of it.
    }
  }

  /** Returns the value of the override. */
  String format();

  /** Returns the other resources and groups that it names. */
  List<String> others();
}
