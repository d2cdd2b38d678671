package io.pacekeeper.api;

import io.pacekeeper.api.internal.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the attributes of a node, such as {@code zone eq west and disk gt 10}. Its
 * expressions are joined either by {@code and} or by {@code or}.
 *
 * <p>Two numbers are compared numerically, and other values as case-sensitive text. Avoid units in
 * values. {@code 7s} is greater than {@code 30s}, because they are compared as text, whereas {@code
 * 7d} is less than {@code 30d}, because Java parses both as a {@code double}.
 *
 * @param join whether all expressions must be true, or at least one
 * @param expressions the expressions, at least one
 */
public record Rule(Join join, List<Expression> expressions) {

  /** How the expressions of a rule are joined. */
  public enum Join {
    /** All must be true. */
    AND,
    /** At least one must be true. */
    OR
  }

  /** A comparison operator. Values are compared as numbers if both are numbers. */
  public enum Operator {
    /** Equal to the value. */
    EQ,
    /** Different from the value, or not set. */
    NE,
    /** Less than the value. */
    LT,
    /** Less than or equal to the value. */
    LTE,
    /** Greater than the value. */
    GT,
    /** Greater than or equal to the value. */
    GTE,
    /** Set, to any value. */
    DEFINED,
    /** Not set. */
    NOT_DEFINED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One comparison.
   *
   * @param attribute the name of the node attribute; {@code #uname} is the node's name
   * @param operator the operator
   * @param value the value to compare with; null for {@code defined} and {@code not_defined}
   */
  public record Expression(String attribute, Operator operator, @Nullable String value) {
    public Expression {
      Objects.requireNonNull(attribute, "attribute");
      boolean unary = operator == Operator.DEFINED || operator == Operator.NOT_DEFINED;
      if (unary != (value == null)) {
        throw new IllegalArgumentException(
            "the operator " + operator.word() + (unary ? " takes no value" : " needs a value"));
      }
    }

    boolean matches(Map<String, String> attributes) {
      return Comparison.NUMBER_OR_TEXT.holds(
          attributes.get(attribute), Comparison.Operator.valueOf(operator.name()), value);
    }

    @Override
    public String toString() {
      return value == null
          ? operator.word() + " " + attribute
          : attribute + " " + operator.word() + " " + value;
    }
  }

  public Rule {
    Objects.requireNonNull(join, "join");
    expressions = List.copyOf(expressions);
    if (expressions.isEmpty()) {
      throw new IllegalArgumentException("a rule needs at least one expression");
    }
  }

  /** Returns whether the rule is true for a node with these attributes. */
  public boolean matches(Map<String, String> attributes) {
    return join == Join.AND
        ? expressions.stream().allMatch(e -> e.matches(attributes))
        : expressions.stream().anyMatch(e -> e.matches(attributes));
  }

  /**
   * Parses a rule. The operators are {@code eq}, {@code ne}, {@code lt}, {@code lte}, {@code gt},
   * {@code gte}, {@code defined} and {@code not_defined}:
   *
   * <pre>{@code
   * Rule.parse("zone eq west and defined ssd");
   * }</pre>
   *
   * @throws IllegalArgumentException if the text is not a rule
   */
  public static Rule parse(String text) {
    List<String> words = List.of(text.trim().split("\\s+"));
    List<Expression> expressions = new ArrayList<>();
    Join join = null;
    int at = 0;
    while (true) {
      boolean unary = words.get(at).equals("defined") || words.get(at).equals("not_defined");
      int length = unary ? 2 : 3;
      if (at + length > words.size()) {
        throw new IllegalArgumentException(
            "the rule '"
                + text
                + "' ends where an expression was expected: write"
                + " 'ATTRIBUTE OPERATOR VALUE' or 'defined ATTRIBUTE'");
      }
      expressions.add(
          unary
              ? new Expression(words.get(at + 1), operator(text, words.get(at)), null)
              : new Expression(
                  words.get(at), operator(text, words.get(at + 1)), words.get(at + 2)));
      at += length;
      if (at == words.size()) {
        return new Rule(join == null ? Join.AND : join, expressions);
      }
      Join next = join(text, words.get(at++));
      if (join != null && join != next) {
        throw new IllegalArgumentException(
            "the rule '" + text + "' mixes 'and' with 'or': use one, or two constraints");
      }
      join = next;
      if (at == words.size()) {
        throw new IllegalArgumentException(
            "the rule '"
                + text
                + "' ends where an expression was expected: write"
                + " 'ATTRIBUTE OPERATOR VALUE' or 'defined ATTRIBUTE'");
      }
    }
  }

  private static Operator operator(String text, String word) {
    for (Operator operator : Operator.values()) {
      if (operator.word().equals(word)) {
        return operator;
      }
    }
    throw new IllegalArgumentException(
        "the rule '"
            + text
            + "' has the unknown operator '"
            + word
            + "': use eq, ne, lt, lte, gt, gte, defined or not_defined");
  }

  private static Join join(String text, String word) {
    return switch (word) {
      case "and" -> Join.AND;
      case "or" -> Join.OR;
      default ->
          throw new IllegalArgumentException(
              "the rule '" + text + "' has '" + word + "' where 'and' or 'or' was expected");
    };
  }

  @Override
  public String toString() {
    return expressions.stream()
        .map(Expression::toString)
        .collect(Collectors.joining(" " + join.name().toLowerCase(Locale.ROOT) + " "));
  }
}
