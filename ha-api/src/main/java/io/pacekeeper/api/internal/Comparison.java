package io.pacekeeper.api.internal;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which a rule compares a node's attribute with a value.
 *
 * <p>This type serves both the rules in the application's code and the rules that administrators
 * add. It is in {@code ha-api} because {@code Rule.matches} needs it, and {@code ha-api} cannot
 * depend on {@code ha-policy}. The two kinds of rules have different default comparisons.
 */
public enum Comparison {
  /** That of a rule: as numbers, or else as exact text. 7d is below 30d, but not 7f. */
  NUMBER_OR_TEXT,
  /** Pacemaker's {@code string}: as text, in which case does not matter. */
  STRING,
  /** Pacemaker's {@code integer}: by the whole numbers that both begin with, or else as strings. */
  INTEGER,
  /** Pacemaker's {@code number}: the same with fractions. */
  NUMBER,
  /** Pacemaker's {@code version}: by the numbers between the dots. */
  VERSION;

  /** The operators of a rule, under the names that the API gives them. */
  public enum Operator {
    EQ,
    NE,
    LT,
    LTE,
    GT,
    GTE,
    DEFINED,
    NOT_DEFINED
  }

  private static final int MAX_VERSION_PARTS = 64;

  /** Returns whether an expression holds. What is not set is null, and neither less nor greater. */
  public boolean holds(@Nullable String actual, Operator operator, @Nullable String value) {
    boolean both = actual != null && value != null;
    int order = actual != null && value != null ? compare(actual, value) : 0;
    boolean equal = both ? order == 0 : Objects.equals(actual, value);
    return switch (operator) {
      case DEFINED -> actual != null;
      case NOT_DEFINED -> actual == null;
      case EQ -> equal;
      case NE -> !equal;
      case LT -> both && order < 0;
      case LTE -> both && order <= 0;
      case GT -> both && order > 0;
      case GTE -> both && order >= 0;
    };
  }

  private int compare(String left, String right) {
    return switch (this) {
      case NUMBER_OR_TEXT -> numberOrText(left, right);
      case STRING -> text(left, right);
      case INTEGER -> {
        Long a = leadingInteger(left);
        Long b = leadingInteger(right);
        yield a == null || b == null ? text(left, right) : a.compareTo(b);
      }
      case NUMBER -> {
        Double a = leadingDouble(left);
        Double b = leadingDouble(right);
        yield a == null || b == null ? text(left, right) : a.compareTo(b);
      }
      case VERSION -> version(left, right);
    };
  }

  private static int numberOrText(String left, String right) {
    try {
      int order = Double.compare(Double.parseDouble(left), Double.parseDouble(right));
      // As doubles, the zones 1d and 1f are equal, and so are long serial numbers.
      return order != 0
          ? order
          : new BigDecimal(left.trim()).compareTo(new BigDecimal(right.trim()));
    } catch (NumberFormatException notBothNumbers) {
      return left.compareTo(right);
    }
  }

  private static int text(String left, String right) {
    return left.toLowerCase(Locale.ROOT).compareTo(right.toLowerCase(Locale.ROOT));
  }

  /** Compares numbers with dots between them; what is not a number counts as 0. */
  private static int version(String left, String right) {
    String[] a = left.split("\\.", MAX_VERSION_PARTS);
    String[] b = right.split("\\.", MAX_VERSION_PARTS);
    for (int i = 0; i < Math.max(a.length, b.length); i++) {
      Long x = i < a.length ? leadingInteger(a[i]) : null;
      Long y = i < b.length ? leadingInteger(b[i]) : null;
      int order = Long.compare(x == null ? 0 : x, y == null ? 0 : y);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static @Nullable Double leadingDouble(String text) {
    String trimmed = text.strip();
    for (int end = Math.min(trimmed.length(), MAX_VERSION_PARTS); end > 0; end--) {
      char last = trimmed.charAt(end - 1);
      if (!Character.isDigit(last) && last != '.') {
        continue;
      }
      try {
        return Double.parseDouble(trimmed.substring(0, end));
      } catch (NumberFormatException e) {
        // a shorter beginning may be a number
      }
    }
    return null;
  }

  /** Returns the whole number with which a text begins; null: with none. */
  public static @Nullable Long leadingInteger(String text) {
    int at = 0;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    int start = at;
    if (at < text.length() && (text.charAt(at) == '-' || text.charAt(at) == '+')) {
      at++;
    }
    int digits = at;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    if (at == digits) {
      return null;
    }
    try {
      return Long.parseLong(text.substring(start, at));
    } catch (NumberFormatException e) {
      return text.charAt(start) == '-' ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }
}
