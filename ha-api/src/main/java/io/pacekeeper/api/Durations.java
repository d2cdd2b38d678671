package io.pacekeeper.api;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes durations as text. Annotations, cluster properties and the options of {@code pk}
 * all accept the same notation:
 *
 * <table>
 *   <caption>Accepted durations</caption>
 *   <tr><th>Text</th><th>Meaning</th></tr>
 *   <tr><td>{@code 30}</td><td>30 seconds</td></tr>
 *   <tr><td>{@code 500ms}, {@code 20s}, {@code 5min}, {@code 2h}, {@code 7d}</td>
 *       <td>a whole number and a unit</td></tr>
 *   <tr><td>{@code 1h 30min}</td><td>a sum, largest unit first</td></tr>
 *   <tr><td>{@code PT1M30S}</td><td>ISO 8601, as {@link Duration#parse} reads it</td></tr>
 * </table>
 *
 * <p>Units may also be written as Pacemaker writes them ({@code msec}, {@code sec}, {@code m},
 * {@code hr}) or in full ({@code seconds}, {@code minutes}, {@code hours}, {@code days}).
 */
public final class Durations {
  private static final Pattern PART = Pattern.compile("(\\d{1,18})\\s*([a-z]+)\\s*");
  private static final Pattern SECONDS = Pattern.compile("\\d{1,18}");

  /** Longer durations could not be converted to milliseconds. */
  private static final Duration MAX_DURATION = Duration.ofMillis(Long.MAX_VALUE);

  private static final Duration TEN_YEARS = Duration.ofDays(3652);

  private Durations() {}

  /**
   * Returns the duration, or ten years if it is longer. Times are counted in nanoseconds, which a
   * {@code long} can hold for 292 years.
   */
  public static Duration atMostTenYears(Duration duration) {
    return duration.compareTo(TEN_YEARS) > 0 ? TEN_YEARS : duration;
  }

  /**
   * Returns the duration that a text stands for.
   *
   * @throws IllegalArgumentException if the text is not a duration, or a negative one
   */
  public static Duration parse(String text) {
    String lower = text.strip().toLowerCase(Locale.ROOT);
    boolean minus = lower.startsWith("-");
    Duration size;
    try {
      size = parseSize(minus ? lower.substring(1) : lower);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' is not a duration: write a number and a unit, such as 500ms, 20s, 5min or 1h"
              + " 30min",
          e);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("'" + text + "' is too long for a duration", e);
    }
    if (size.isNegative() || (minus && !size.isZero())) {
      throw new IllegalArgumentException(
          "'" + text + "' is negative: write a duration of zero or longer");
    }
    if (size.compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException("'" + text + "' is too long for a duration");
    }
    return size;
  }

  /**
   * Returns a duration as short text that {@link #parse} reads: a whole number in the largest
   * possible unit, such as {@code 90s}, {@code 1min} or {@code 2h}. Fractions of a millisecond are
   * dropped.
   */
  public static String format(Duration duration) {
    long seconds = duration.toSeconds();
    if (Math.abs(seconds / 2) < Long.MAX_VALUE / 2000) {
      long millis = duration.toMillis();
      if (millis % 1000 != 0) {
        return millis + "ms";
      }
      seconds = millis / 1000;
    }
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + "s";
    }
    return seconds % 3600 == 0 ? seconds / 3600 + "h" : seconds / 60 + "min";
  }

  private static Duration parseSize(String text) {
    if (SECONDS.matcher(text).matches()) {
      return Duration.ofSeconds(Long.parseLong(text));
    }
    if (text.startsWith("p")) {
      return Duration.parse(text);
    }
    Matcher part = PART.matcher(text);
    Duration sum = Duration.ZERO;
    Duration previous = null;
    int at = 0;
    while (part.find() && part.start() == at) {
      Duration unit = unit(part.group(2));
      if (unit == null || (previous != null && unit.compareTo(previous) >= 0)) {
        break;
      }
      sum = sum.plus(unit.multipliedBy(Long.parseLong(part.group(1))));
      previous = unit;
      at = part.end();
    }
    if (previous == null || at < text.length()) {
      throw new DateTimeParseException("no number with a unit", text, at);
    }
    return sum;
  }

  private static @Nullable Duration unit(String name) {
    return switch (name) {
      case "us", "usec" -> Duration.ofNanos(1000);
      case "ms", "msec" -> Duration.ofMillis(1);
      case "s", "sec", "second", "seconds" -> Duration.ofSeconds(1);
      case "m", "min", "minute", "minutes" -> Duration.ofMinutes(1);
      case "h", "hr", "hour", "hours" -> Duration.ofHours(1);
      case "d", "day", "days" -> Duration.ofDays(1);
      default -> null;
    };
  }
}
