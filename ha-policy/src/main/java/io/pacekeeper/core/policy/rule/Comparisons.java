package io.pacekeeper.core.policy.rule;

import io.pacekeeper.api.internal.Comparison;
import io.pacekeeper.api.internal.Comparison.Operator;
import io.pacekeeper.api.internal.ToolApi;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the operands, the operator and the {@link Comparison} of an expression of Pacemaker. */
@ToolApi
public final class Comparisons {
  private static final Map<String, Operator> OPERATORS = byWord(Stream.of(Operator.values()));
  private static final Map<String, Comparison> TYPES =
      byWord(
          Stream.of(Comparison.STRING, Comparison.INTEGER, Comparison.NUMBER, Comparison.VERSION));

  private Comparisons() {}

  static boolean holds(
      AttributeExpression expression, Map<String, String> node, RuleContext context) {
    String name = expanded(expression.attribute(), context.matches());
    Operator operator = OPERATORS.get(lower(expression.operation()));
    if (name.equals("#role") || operator == null || misconfigured(expression, operator)) {
      return false;
    }
    String left = node.get(name);
    String right = value(expression, context.values());
    Comparison type =
        expression.type() == null
            ? byDefault(left, operator, right)
            : TYPES.get(lower(expression.type()));
    return type != null && type.holds(left, operator, right);
  }

  /** Replaces {@code %0} to {@code %9} by what a pattern matched. */
  public static String expanded(String name, @Nullable List<String> matches) {
    if (matches == null || name.indexOf('%') < 0) {
      return name;
    }
    StringBuilder expanded = new StringBuilder();
    for (int at = 0; at < name.length(); at++) {
      char c = name.charAt(at);
      if (c == '%' && at + 1 < name.length() && Character.isDigit(name.charAt(at + 1))) {
        int group = name.charAt(++at) - '0';
        expanded.append(group < matches.size() ? matches.get(group) : "");
      } else {
        expanded.append(c);
      }
    }
    return expanded.toString();
  }

  private static @Nullable String value(
      AttributeExpression expression, RuleContext.@Nullable Values values) {
    String value = expression.value();
    return switch (lower(expression.valueSource())) {
      case "param" -> values == null || value == null ? null : values.parameters().get(value);
      case "meta" -> values == null || value == null ? null : values.meta().get(value);
      default -> value;
    };
  }

  /** A value is needed unless it is asked whether there is any. */
  private static boolean misconfigured(AttributeExpression expression, Operator operator) {
    boolean unary = operator == Operator.DEFINED || operator == Operator.NOT_DEFINED;
    return unary == (expression.value() != null)
        || switch (lower(expression.valueSource())) {
          case "", "literal", "param", "meta" -> false;
          default -> true;
        };
  }

  private static Comparison byDefault(
      @Nullable String left, Operator operator, @Nullable String right) {
    if (operator == Operator.EQ || operator == Operator.NE) {
      return Comparison.STRING;
    }
    return (left != null && left.indexOf('.') >= 0) || (right != null && right.indexOf('.') >= 0)
        ? Comparison.NUMBER
        : Comparison.INTEGER;
  }

  private static String lower(@Nullable String text) {
    return text == null ? "" : text.toLowerCase(Locale.ROOT);
  }

  private static <T extends Enum<T>> Map<String, T> byWord(Stream<T> all) {
    return all.collect(Collectors.toUnmodifiableMap(one -> lower(one.name()), one -> one));
  }
}
