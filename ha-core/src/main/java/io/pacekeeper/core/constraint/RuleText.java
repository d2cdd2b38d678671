package io.pacekeeper.core.constraint;

import io.pacekeeper.core.policy.rule.AttributeExpression;
import io.pacekeeper.core.policy.rule.DateExpression;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.rule.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and writes the rules of locations in the syntax of pcs. */
public final class RuleText {
  /** The attribute that is the name of a node. */
  public static final String NODE_NAME = "#uname";

  private static final int MAX_WORDS = 1_000;
  private static final int MAX_DEPTH = 20;
  private static final List<String> OPERATORS = List.of("eq", "ne", "lt", "lte", "gt", "gte");
  private static final List<String> TYPES = List.of("string", "integer", "number", "version");
  private static final List<String> ENDS = List.of("and", "or", ")", "");

  private final Deque<String> words;

  private RuleText(String text) {
    words = new ArrayDeque<>(List.of(text.replaceAll("[()]", " $0 ").trim().split("\\s+")));
  }

  /**
   * Reads a rule.
   *
   * @throws IllegalArgumentException if it is none, with what was expected
   */
  public static Rule parse(String text) {
    RuleText reader = new RuleText(text);
    if (reader.words.size() > MAX_WORDS) {
      throw new IllegalArgumentException("a rule has at most " + MAX_WORDS + " words: split it");
    }
    Rule rule = reader.rule(0);
    if (!reader.words.isEmpty()) {
      throw reader.expected("'and' or 'or'");
    }
    return rule;
  }

  /** Returns the rule that holds for one node. */
  public static Rule ofNode(String node) {
    return parse(NODE_NAME + " eq " + node);
  }

  static Rule joined(boolean any, List<Expression> parts) {
    return new Rule("", any, null, null, null, parts);
  }

  private Rule rule(int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "a rule has at most " + MAX_DEPTH + " levels of parentheses: split it");
    }
    List<Expression> parts = new ArrayList<>(List.of(expression(depth)));
    boolean any = next().equals("or");
    while (skip(any ? "or" : "and")) {
      parts.add(expression(depth));
    }
    if (next().matches("and|or")) {
      throw new IllegalArgumentException("the rule mixes 'and' with 'or': use parentheses");
    }
    return joined(any, parts);
  }

  private Expression expression(int depth) {
    if (skip("(")) {
      Rule inner = rule(depth + 1);
      oneOf(List.of(")"));
      return inner;
    } else if (skip("date-spec")) {
      return new DateExpression("date_spec", null, null, RuleDates.requireSpec(fields()), null);
    } else if (skip("date")) {
      return date();
    }
    String first = take("an expression");
    if (first.matches("(not_)?defined")) {
      return new AttributeExpression(
          requireAttribute(take("an attribute")), first, null, null, null);
    }
    String operator = oneOf(OPERATORS);
    String word = take("a value");
    boolean typed = TYPES.contains(word) && !ENDS.contains(next());
    return new AttributeExpression(
        requireAttribute(first),
        operator,
        typed ? take("a value") : word,
        typed ? word : null,
        null);
  }

  private DateExpression date() {
    String operator = oneOf(List.of("gt", "lt", "in_range"));
    if (operator.equals("lt")) {
      return new DateExpression(operator, null, moment(), null, null);
    } else if (operator.equals("gt")) {
      return new DateExpression(operator, moment(), null, null, null);
    }
    String start = next().equals("to") ? null : moment();
    if (!skip("to")) {
      return new DateExpression(operator, start, null, null, null);
    } else if (start != null && skip("duration")) {
      return new DateExpression(operator, start, null, null, RuleDates.requireDuration(fields()));
    }
    String end = moment();
    if (start != null) {
      RuleDates.requireRising(start, end);
    }
    return new DateExpression(operator, start, end, null, null);
  }

  private String moment() {
    return RuleDates.requireDate(take("a date"));
  }

  private ConstraintOptions fields() {
    List<String> fields = new ArrayList<>();
    do {
      fields.add(take("a field such as hours=9"));
    } while (next().contains("="));
    return new ConstraintOptions(fields);
  }

  private String next() {
    return words.isEmpty() ? "" : words.element();
  }

  private boolean skip(String word) {
    return next().equals(word) && words.remove(word);
  }

  private String take(String what) {
    if (next().matches("[()]?")) {
      throw expected(what);
    }
    return words.remove();
  }

  private String oneOf(List<String> valid) {
    if (!valid.contains(next())) {
      throw expected("'" + String.join("' or '", valid) + "'");
    }
    return words.remove();
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException(
        "the rule %s where %s was expected"
            .formatted(next().isEmpty() ? "ends" : "has '" + next() + "'", what));
  }

  static String requireAttribute(String name) {
    if (!name.matches("#uname|#kind|#health[^%\\s]*|[^#%\\s]+")) {
      throw new IllegalArgumentException(
          "nodes have no attribute " + name + ": use one of your own, #uname, #kind or #health");
    }
    return name;
  }

  /** Returns all expressions of a rule and of its inner rules. */
  public static List<Expression> leaves(Expression expression) {
    return expression instanceof Rule rule
        ? rule.expressions().stream().flatMap(one -> leaves(one).stream()).toList()
        : List.of(expression);
  }

  public static boolean hasDates(Rule rule) {
    return leaves(rule).stream().anyMatch(DateExpression.class::isInstance);
  }

  /**
   * Returns a rule as text.
   *
   * @throws IllegalArgumentException if no text has its meaning
   */
  public static String format(Rule rule) {
    return rule.expressions().stream()
        .map(RuleText::text)
        .collect(Collectors.joining(rule.any() ? " or " : " and "));
  }

  private static String text(Expression expression) {
    if (expression instanceof Rule inner) {
      return "(" + format(inner) + ")";
    } else if (expression instanceof DateExpression date) {
      return dateText(date);
    } else if (expression instanceof AttributeExpression one) {
      if (one.valueSource() != null && !one.valueSource().equals("literal")) {
        throw new IllegalArgumentException("it has a value-source");
      }
      String attribute = word(one.attribute());
      return one.value() == null
          ? word(one.operation()) + " " + attribute
          : "%s %s %s%s"
              .formatted(
                  attribute,
                  word(one.operation()),
                  one.type() == null ? "" : word(one.type()) + " ",
                  word(one.value()));
    }
    throw new IllegalArgumentException("it asks for something else than attributes and dates");
  }

  private static String dateText(DateExpression date) {
    return switch (Objects.requireNonNullElse(date.operation(), "in_range")) {
      case "date_spec" -> "date-spec" + fieldsText(date.spec());
      case "gt" -> "date gt" + momentText(date.start());
      case "lt" -> "date lt" + momentText(date.end());
      case "in_range" ->
          "date in_range"
              + momentText(date.start())
              + (date.end() != null
                  ? " to" + momentText(date.end())
                  : date.duration() != null ? " to duration" + fieldsText(date.duration()) : "");
      default -> throw new IllegalArgumentException("it compares dates by " + date.operation());
    };
  }

  private static String momentText(@Nullable String date) {
    return date == null
        ? ""
        : " " + word(date.strip().replaceFirst(" +(?=\\d)", "T").replace(" ", ""));
  }

  private static String fieldsText(@Nullable Map<String, String> fields) {
    return fields == null
        ? ""
        : fields.entrySet().stream()
            .map(one -> " " + one.getKey() + "=" + word(one.getValue()))
            .sorted()
            .collect(Collectors.joining());
  }

  private static String word(@Nullable String text) {
    if (text == null || !text.matches("[^()\\s]+")) {
      throw new IllegalArgumentException("'" + text + "' is not one word");
    }
    return text;
  }
}
