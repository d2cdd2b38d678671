package io.pacekeeper.core.constraint;

import io.pacekeeper.core.policy.rule.DateExpression;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.rule.RuleContext;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.rule.Words;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates the dates in location rules, evaluates them for one moment, and finds the next moment
 * at which a result changes.
 */
final class RuleDates {
  private static final Duration FORESIGHT = Duration.ofDays(7);

  /** How many hours or minutes are searched for the next change. */
  private static final int MAX_STEPS = 168;

  private static final Pattern RANGE = Pattern.compile("(?=.*\\d)(\\d{1,4})?(?:-(\\d{1,4})?)?");

  private record Field(String name, int least, int most) {}

  private static final List<Field> FIELDS =
      List.of(
          new Field("minutes", 0, 59),
          new Field("hours", 0, 23),
          new Field("weekdays", 1, 7),
          new Field("monthdays", 1, 31),
          new Field("yeardays", 1, 366),
          new Field("weeks", 1, 53),
          new Field("months", 1, 12),
          new Field("years", 1, 9999),
          new Field("weekyears", 1, 9999));

  private final long now;
  private long next = Long.MAX_VALUE;

  RuleDates(Instant now) {
    // Who asks for the end of time wants the configuration alone, and no calendar goes that far.
    this.now = now.equals(Instant.MAX) ? 0 : now.getEpochSecond();
  }

  static String requireDate(String text) {
    if (!text.matches("\\d{4}[-W\\d]+(T[:\\d]+(Z|[+-]\\d\\d(:?\\d\\d)?)?)?")
        || new RuleTime(0, ZoneOffset.UTC).at(text) == null) {
      throw ConstraintOptions.invalid("date", text, "like 2030-12-31 or 2030-12-31T18:00");
    }
    return text;
  }

  /** Refuses a range that is empty in every time zone. */
  static void requireRising(String start, String end) {
    if (Stream.of(ZoneOffset.MIN, ZoneOffset.MAX)
        .allMatch(zone -> seconds(end, zone) < seconds(start, zone))) {
      throw new IllegalArgumentException(
          "the range %s to %s ends before it begins: write the earlier date first"
              .formatted(start, end));
    }
  }

  private static long seconds(String date, ZoneId zone) {
    return Objects.requireNonNull(new RuleTime(0, zone).at(date)).seconds();
  }

  static Map<String, String> requireSpec(ConstraintOptions options) {
    Map<String, String> spec = new HashMap<>();
    for (Field field : FIELDS) {
      String text = options.text(field.name());
      if (text != null) {
        if (!canHold(field, text)) {
          throw ConstraintOptions.invalid(
              field.name(),
              text,
              "a number or a rising range in %s-%s; for one that wraps around, join two date-specs with 'or'"
                  .formatted(field.least(), field.most()));
        }
        spec.put(field.name(), text);
      }
    }
    options.requireNoOthers();
    return spec;
  }

  private static boolean canHold(Field field, String text) {
    Matcher range = RANGE.matcher(text);
    if (!range.matches()) {
      return false;
    }
    int from = Words.integer(range.group(1), field.least());
    int to = Words.integer(range.group(2), text.contains("-") ? field.most() : from);
    return Math.max(from, field.least()) <= Math.min(to, field.most());
  }

  static Map<String, String> requireDuration(ConstraintOptions options) {
    Map<String, String> duration = new HashMap<>();
    for (String name : List.of("seconds", "minutes", "hours", "days", "weeks", "months", "years")) {
      String text = options.text(name);
      if (text != null) {
        if (!text.matches("\\d{1,6}")) {
          throw ConstraintOptions.invalid(name, text, "a number of up to 6 digits");
        }
        duration.put(name, text);
      }
    }
    options.requireNoOthers();
    return duration;
  }

  /** Returns when a rule that was {@linkplain #settled settled} has to be asked again, or null. */
  @Nullable Instant nextChange() {
    return next == Long.MAX_VALUE
        ? null
        : Instant.ofEpochSecond(Math.min(next, now + FORESIGHT.toSeconds()));
  }

  /** Returns a rule with each date replaced by an empty rule: an "and" holds, an "or" does not. */
  Rule settled(Rule rule, ZoneId zone) {
    List<Expression> parts = new ArrayList<>();
    for (Expression one : rule.expressions()) {
      if (one instanceof DateExpression date) {
        parts.add(RuleText.joined(!holdsNow(date, zone), List.of()));
      } else {
        parts.add(one instanceof Rule inner ? settled(inner, zone) : one);
      }
    }
    return RuleText.joined(rule.any(), parts);
  }

  private boolean holdsNow(DateExpression date, ZoneId zone) {
    Map<String, String> spec = date.spec();
    Rule rule =
        RuleText.joined(
            false,
            List.of(
                new DateExpression(
                    date.operation(),
                    absolute(date.start(), zone),
                    absolute(date.end(), zone),
                    spec,
                    date.duration())));
    boolean holds = holds(rule, now, zone);
    if (spec != null) {
      // The engine, as Pacemaker, does not tell when a date-spec changes.
      ChronoUnit unit = spec.containsKey("minutes") ? ChronoUnit.MINUTES : ChronoUnit.HOURS;
      ZonedDateTime at = Instant.ofEpochSecond(now).atZone(zone).truncatedTo(unit).plus(1, unit);
      for (int i = 1; i < MAX_STEPS && holds(rule, at.toEpochSecond(), zone) == holds; i++) {
        at = at.plus(1, unit);
      }
      changesAt(at.toEpochSecond());
    }
    return holds;
  }

  /** A time of day takes the offset of its own day, so that summer time does not move it. */
  private @Nullable String absolute(@Nullable String date, ZoneId zone) {
    RuleTime time = date == null || !date.contains("T") ? null : new RuleTime(now, zone).at(date);
    return time == null ? date : Instant.ofEpochSecond(time.seconds()).toString();
  }

  private boolean holds(Rule rule, long seconds, ZoneId zone) {
    return RuleContext.timeOnly(new RuleTime(seconds, zone), this::changesAt).holds(rule);
  }

  private void changesAt(long seconds) {
    next = Math.min(next, seconds);
  }
}
