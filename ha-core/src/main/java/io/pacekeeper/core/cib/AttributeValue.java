package io.pacekeeper.core.cib;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Score;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Parses and prints the values of meta attributes and cluster properties. An invalid value causes
 * an {@link IllegalArgumentException} that says what is valid.
 */
public final class AttributeValue {
  private AttributeValue() {}

  /** Reads a flag, in any of Pacemaker's spellings. */
  public static boolean flag(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes", "y", "1" -> true;
      case "false", "off", "no", "n", "0" -> false;
      default -> throw new IllegalArgumentException("it must be true or false");
    };
  }

  /** Reads a score. */
  public static int score(String value) {
    return switch (value) {
      case "INFINITY", "+INFINITY" -> Score.INFINITY;
      case "-INFINITY" -> -Score.INFINITY;
      default -> {
        try {
          yield Math.clamp(Long.parseLong(value.trim()), -Score.INFINITY, Score.INFINITY);
        } catch (NumberFormatException notANumber) {
          throw new IllegalArgumentException(
              "it must be a whole number, INFINITY or -INFINITY", notANumber);
        }
      }
    };
  }

  /** Reads what an agent has set as its score. Without a number, its instance is not promoted. */
  public static int promotionScore(String value) {
    try {
      return score(value);
    } catch (IllegalArgumentException e) {
      return -1;
    }
  }

  /** Reads a count of failures, 0 being no threshold. */
  public static int threshold(String value) {
    int threshold = score(value);
    if (threshold < 0) {
      throw new IllegalArgumentException("it must be 0 (none) or more");
    }
    return threshold;
  }

  /** Reads a duration, in any notation of {@link Durations}. */
  public static Duration duration(String value) {
    try {
      return Durations.parse(value);
    } catch (IllegalArgumentException notOne) {
      throw new IllegalArgumentException("it must be a duration such as 500ms, 20s or 5m", notOne);
    }
  }

  /** Returns a duration in its largest whole unit. */
  public static String durationOf(Duration duration) {
    return Durations.format(duration);
  }

  /** Reads a whole number. */
  public static int number(String value) {
    try {
      return Integer.parseInt(value.trim());
    } catch (NumberFormatException notANumber) {
      throw new IllegalArgumentException("it must be a whole number", notANumber);
    }
  }

  /** Reads one of several words, in any case and with dashes or underscores. */
  public static <E extends Enum<E>> E word(Class<E> words, String value) {
    String wanted = value.trim().toLowerCase(Locale.ROOT).replace('_', '-');
    for (E word : words.getEnumConstants()) {
      if (wordOf(word).equals(wanted)) {
        return word;
      }
    }
    throw new IllegalArgumentException(
        "it must be "
            + Arrays.stream(words.getEnumConstants())
                .map(AttributeValue::wordOf)
                .collect(Collectors.joining(", ")));
  }

  /** Returns a constant in lower case with dashes. */
  public static String wordOf(Enum<?> word) {
    return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
