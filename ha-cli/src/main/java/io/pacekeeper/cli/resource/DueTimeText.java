package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.UserText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Prints due times, and reads whatever time {@code pk} has printed. */
final class DueTimeText {
  private static final DateTimeFormatter SECONDS = pattern("yyyy-MM-dd HH:mm:ss z");
  private static final DateTimeFormatter MILLIS = pattern("yyyy-MM-dd HH:mm:ss.SSS z");
  private static final DateTimeFormatter ZONE = pattern("z");

  private static final String DAY = "\\d{4}-\\d\\d-\\d\\d";
  private static final String CLOCK = "\\d\\d:[\\d:.]+";
  private static final Pattern SHOWN = Pattern.compile("(%s) (%s) (\\S+)".formatted(DAY, CLOCK));

  /** Names such as CET are ids of zones, too, but those have a summer time. */
  private static final Pattern FIXED_ZONE = Pattern.compile("Z|(UTC|GMT)?([+-][\\d:]+)?");

  private DueTimeText() {}

  private static DateTimeFormatter pattern(String text) {
    return DateTimeFormatter.ofPattern(text, Locale.ROOT);
  }

  /** Returns it like any other time, but with its milliseconds, which tell it from others. */
  static String of(Instant dueTime) {
    return of(dueTime, ZoneId.systemDefault());
  }

  static String of(Instant dueTime, ZoneId zone) {
    return (dueTime.toEpochMilli() % 1000 == 0 ? SECONDS : MILLIS).format(dueTime.atZone(zone));
  }

  /**
   * Reads a time as {@link #of} prints it, or in ISO 8601 as JSON and messages have it.
   *
   * @param local the only zone whose short names count, since CST or IST name several
   */
  static Instant parse(String text, ZoneId local) {
    Matcher shown = SHOWN.matcher(text.strip());
    try {
      return shown.matches()
          ? inZone(
              LocalDateTime.parse(shown.group(1) + "T" + shown.group(2)), shown.group(3), local)
          : OffsetDateTime.parse(text.strip()).toInstant();
    } catch (DateTimeException e) {
      throw new HaException(
          "invalid time '%s' for --due: copy it from pk job history, or write it like 2026-03-01T02:00:00Z"
              .formatted(UserText.line(text)),
          e);
    }
  }

  private static Instant inZone(LocalDateTime time, String name, ZoneId local) {
    // When summer time ends, only the name tells the two hours apart.
    ZonedDateTime here = time.atZone(local);
    for (ZonedDateTime one : List.of(here, here.withLaterOffsetAtOverlap())) {
      if (ZONE.format(one).equals(name)) {
        return one.toInstant();
      }
    }
    if (!FIXED_ZONE.matcher(name).matches()) {
      throw new HaException(
          "%s is not the time zone of this host at that time: give --due an offset, as in %s+01:00"
              .formatted(UserText.line(name), time));
    }
    return time.atZone(ZoneId.of(name)).toInstant();
  }

  /** Joins the three words of a time that was pasted without quotes. */
  static final class Words implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // Picocli has the arguments in a Stack.
    public boolean preprocess(
        Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      int size = rest.size();
      if (size >= 2 && rest.get(size - 1).matches(DAY) && rest.get(size - 2).matches(CLOCK)) {
        String time = rest.pop() + " " + rest.pop();
        rest.push(rest.isEmpty() || rest.peek().startsWith("--") ? time : time + " " + rest.pop());
      }
      return false;
    }
  }
}
