package io.pacekeeper.jobs.engine;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cron expression in a time zone: six fields as in Spring, or five as in a crontab.
 *
 * <p>The library cron-utils only parses the fields. This class computes the due times itself,
 * because Pacekeeper has its own rules for daylight saving time and for combining the day of the
 * month with the weekday.
 */
public final class CronSchedule implements Schedule {
  /**
   * How many years to search for the next due time. Within this time each date falls on each day of
   * the week, even 29 February around 2100.
   */
  private static final int YEARS = 41;

  private static final String IN = " in ";

  private static final String MANUAL = "@MANUAL";

  /**
   * The next due time of a {@code @manual} job. Such a job is never due, but its stored status
   * needs a date, and every version of Pacekeeper can parse this one. Even after this date, {@link
   * #after} must return a time, so the manual schedule then repeats yearly.
   */
  public static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  private final String text;
  private final ZoneId zone;
  private final boolean namesZone;
  private final BitSet seconds;
  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet months;
  private final Predicate<LocalDate> days;
  private final boolean followsLocalClock;

  private CronSchedule(String text, ZoneId zone, boolean namesZone) {
    this.namesZone = namesZone;
    this.text = text;
    this.zone = zone;
    String written = withoutMacro(text.toUpperCase(Locale.ROOT));
    boolean crontab = written.split(" ").length == 5;
    String[] fields = (crontab ? "0 " + written : written).split(" ");
    if (fields.length == 7) {
      throw new IllegalArgumentException(
          "a schedule has no field for the year: leave the seventh field out");
    }
    if (fields.length != 6) {
      throw new IllegalArgumentException(
          "write six fields as in Spring, five as in a crontab, or a period such as @daily");
    }
    seconds = CronField.SECOND.numbers(fields[0], crontab);
    minutes = CronField.MINUTE.numbers(fields[1], crontab);
    hours = CronField.HOUR.numbers(fields[2], crontab);
    months = CronField.MONTH.numbers(fields[4], crontab);
    Predicate<LocalDate> ofMonth = CronField.DAY_OF_MONTH.days(fields[3], crontab);
    Predicate<LocalDate> ofWeek = CronField.DAY_OF_WEEK.days(fields[5], crontab);
    boolean either = crontab && !fields[3].startsWith("*") && !fields[5].startsWith("*");
    days = either ? ofMonth.or(ofWeek) : ofMonth.and(ofWeek);
    followsLocalClock = hours.cardinality() == 24 || (fields[1] + fields[2]).matches(".*[*/].*");
  }

  /**
   * Parses a cron expression whose times are in the given zone.
   *
   * @throws IllegalArgumentException if the expression is not valid, or never due
   */
  public static CronSchedule parse(String expression, ZoneId zone) {
    try {
      CronSchedule schedule =
          new CronSchedule(expression.strip().replaceAll("\\s+", " "), zone, true);
      // Reject an expression that is never due, such as one for 30 February: the search for a due
      // time then throws. Search from 2050, so that past changes of time zone rules play no part.
      Instant probe = Instant.parse("2050-01-01T00:00:00Z");
      var _ = schedule.after(probe, probe);
      return schedule;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the cron expression '" + expression + "' is not valid: " + e.getMessage(), e);
    }
  }

  /** Parses a stored schedule in the format of {@link #toString}: "EXPRESSION in ZONE". */
  static CronSchedule parse(String stored) {
    return new CronSchedule(
        stored.substring(0, Math.max(0, stored.lastIndexOf(IN))), zoneOf(stored), true);
  }

  /**
   * Returns this schedule with its time zone treated as a mere default, for a job whose code names
   * no zone. If the job has already stored a zone, the stored zone wins, so that nodes in different
   * zones agree on the due times.
   */
  public CronSchedule withZoneAsDefault() {
    return new CronSchedule(text, zone, false);
  }

  @Override
  public Schedule following(String stored) {
    return namesZone || !stored.contains(IN) ? this : new CronSchedule(text, zoneOf(stored), false);
  }

  /** Returns a stored schedule of any kind as people read it. Java's id for UTC can be "Z". */
  public static String shown(String stored) {
    String utc = IN + ZoneOffset.UTC.getId();
    return stored.endsWith(utc)
        ? stored.substring(0, stored.length() - utc.length()) + IN + "UTC"
        : stored;
  }

  private static ZoneId zoneOf(String stored) {
    String name = stored.substring(stored.lastIndexOf(IN) + IN.length());
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "its zone is "
              + name
              + ", which this JVM does not know: update the JVM, or give the job a zone",
          e);
    }
  }

  private static String withoutMacro(String text) {
    return switch (text) {
      case "@YEARLY", "@ANNUALLY", MANUAL -> "0 0 1 1 *";
      case "@MONTHLY" -> "0 0 1 * *";
      case "@WEEKLY" -> "0 0 * * 0";
      case "@DAILY", "@MIDNIGHT" -> "0 0 * * *";
      case "@HOURLY" -> "0 * * * *";
      default -> text;
    };
  }

  @Override
  public Instant after(Instant moment, Instant known) {
    if (text.equalsIgnoreCase(MANUAL) && moment.isBefore(NEVER)) {
      return NEVER;
    }
    Instant second = moment.truncatedTo(ChronoUnit.SECONDS);
    int lastYear = second.atZone(zone).getYear() + YEARS;
    return followsLocalClock
        ? nextByLocalClock(second.plusSeconds(1), lastYear)
        : nextOncePerLocalTime(second, lastYear);
  }

  @Override
  public long count(Instant first, Instant until) {
    long count = 0;
    for (Instant due = first; !due.isAfter(until); ) {
      Instant end = endOfHourThatBeginsWith(due);
      if (end == null || end.isAfter(until)) {
        count++;
        due = after(due, first);
      } else {
        count += (long) minutes.cardinality() * seconds.cardinality();
        due = after(end, first);
      }
    }
    return count;
  }

  /**
   * Returns the last second of the local hour whose first due time is {@code due}, so that {@link
   * #count} can count that whole hour at once. Returns null if {@code due} is not the first due
   * time of its hour, or if the zone's UTC offset changes before the hour ends.
   */
  private @Nullable Instant endOfHourThatBeginsWith(Instant due) {
    LocalDateTime local = LocalDateTime.ofInstant(due, zone);
    if (local.getMinute() != minutes.nextSetBit(0) || local.getSecond() != seconds.nextSetBit(0)) {
      return null;
    }
    Instant end = due.plusSeconds(60L * (59 - local.getMinute()) + 59 - local.getSecond());
    ZoneOffsetTransition change = zone.getRules().nextTransition(due.minusSeconds(1));
    return change == null || change.getInstant().isAfter(end) ? end : null;
  }

  /**
   * Returns the first moment from {@code earliest} on at which the local clock matches the
   * expression. When daylight saving time begins or ends, skipped local times are not due, and
   * repeated local times are due twice.
   */
  private Instant nextByLocalClock(Instant earliest, int lastYear) {
    Instant from = earliest;
    while (true) {
      ZoneOffset offset = zone.getRules().getOffset(from);
      Instant due = firstFrom(LocalDateTime.ofInstant(from, offset), lastYear).toInstant(offset);
      ZoneOffsetTransition change = zone.getRules().nextTransition(from);
      if (change == null || due.isBefore(change.getInstant())) {
        return due;
      }
      from = change.getInstant();
    }
  }

  /**
   * Returns the next due time such that each matching local time is due once. A local time that
   * daylight saving time skips is due at the end of the gap, and a repeated local time only at its
   * first occurrence.
   */
  private Instant nextOncePerLocalTime(Instant after, int lastYear) {
    LocalDateTime local = LocalDateTime.ofInstant(after, zone);
    while (true) {
      local = firstFrom(local.plusSeconds(1), lastYear);
      ZoneOffsetTransition change = zone.getRules().getTransition(local);
      Instant due =
          change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
      if (due.isAfter(after)) {
        return due;
      }
    }
  }

  private LocalDateTime firstFrom(LocalDateTime earliest, int lastYear) {
    LocalDateTime at = earliest;
    while (at.getYear() <= lastYear) {
      if (!months.get(at.getMonthValue()) || !days.test(at.toLocalDate())) {
        at = at.toLocalDate().plusDays(1).atStartOfDay();
      } else if (!hours.get(at.getHour())) {
        at = at.truncatedTo(ChronoUnit.HOURS).plusHours(1);
      } else if (!minutes.get(at.getMinute()) || seconds.nextSetBit(at.getSecond()) < 0) {
        at = at.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
      } else {
        return at.withSecond(seconds.nextSetBit(at.getSecond()));
      }
    }
    throw new IllegalArgumentException(
        "it is never due: name a day and a time that exist, or turn the job off with -");
  }

  @Override
  public String toString() {
    return text + IN + zone.getId();
  }
}
