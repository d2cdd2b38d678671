package io.pacekeeper.jobs.engine;

import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.constraint.FieldConstraintsBuilder;
import com.cronutils.model.field.expression.Between;
import com.cronutils.model.field.expression.Every;
import com.cronutils.model.field.expression.FieldExpression;
import com.cronutils.model.field.expression.On;
import com.cronutils.model.field.value.SpecialChar;
import com.cronutils.parser.CronParserField;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The fields of a cron expression. The library cron-utils parses a field, and this enum interprets
 * the result as Spring or a crontab does.
 */
enum CronField {
  SECOND(0, 59, ""),
  MINUTE(0, 59, ""),
  HOUR(0, 23, ""),
  DAY_OF_MONTH(1, 31, "|\\?|L(W|-\\d+)?|\\d+W"),
  MONTH(1, 12, ""),
  DAY_OF_WEEK(0, 7, "|\\?|(\\d|[A-Z]{3})(L|#\\d)");

  // The parser of cron-utils overlooks some mistakes, such as a second step in */2/3, so each item
  // must first match these patterns.
  private static final String VALUE = "(\\d+|[A-Z]{3})";
  private static final String CRONTAB_ITEM = VALUE + "|(\\*|" + VALUE + "-" + VALUE + ")(/\\d+)?";
  private static final String SPRING_ITEM = CRONTAB_ITEM + "|" + VALUE + "/\\d+";

  /**
   * The number of days in February, which limits n in the cron forms {@code L-n} (n days before the
   * month's last day) and {@code nW} (the weekday nearest to day n). With this limit, both forms
   * name a day that every month has.
   */
  private static final int SHORTEST_MONTH = 28;

  private final int min;
  private final int max;
  private final String specialForms;

  CronField(int min, int max, String specialForms) {
    this.min = min;
    this.max = max;
    this.specialForms = specialForms;
  }

  /** Returns the numbers that a cron field matches, such as 1, 3 and 5 for {@code 1-5/2}. */
  BitSet numbers(String text, boolean crontab) {
    BitSet all = new BitSet();
    for (String item : text.split(",", -1)) {
      all.or(expand(parse(item, crontab), crontab));
    }
    return all;
  }

  /** Returns a test for the dates that a day-of-month or day-of-week field matches. */
  Predicate<LocalDate> days(String text, boolean crontab) {
    Predicate<LocalDate> any = day -> false;
    for (String item : text.split(",", -1)) {
      FieldExpression parsed = parse(item, crontab);
      if (parsed instanceof On on && on.getSpecialChar().getValue() != SpecialChar.NONE) {
        any = any.or(this == DAY_OF_WEEK ? specialWeekday(on) : specialDay(on));
      } else {
        BitSet numbers = expand(parsed, crontab);
        any =
            any.or(day ->
                this == DAY_OF_WEEK
                    ? numbers.get(weekday(day)) || numbers.get(weekday(day) % 7)
                    : numbers.get(day.getDayOfMonth()));
      }
    }
    return any;
  }

  private FieldExpression parse(String item, boolean crontab) {
    String unknown = "'" + item + "': write *, a value, a range, or a range with a step";
    if (!item.matches(SPRING_ITEM + specialForms)) {
      throw invalid(unknown);
    }
    if (crontab && !item.matches(CRONTAB_ITEM)) {
      throw invalid("'" + item + "', which a crontab lacks: write six fields, seconds first");
    }
    CronFieldName name = CronFieldName.valueOf(name());
    FieldConstraintsBuilder allowed =
        FieldConstraintsBuilder.instance().forField(name).addHashSupport().addQuestionMarkSupport();
    try {
      return new CronParserField(name, allowed.createConstraintsInstance())
          .parse(crontab && this == DAY_OF_WEEK ? item.replace("SUN", "0") : item)
          .getExpression();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(invalid(unknown).getMessage(), e);
    }
  }

  private BitSet expand(FieldExpression item, boolean crontab) {
    FieldExpression range = item instanceof Every every ? every.getExpression() : item;
    int step = item instanceof Every every ? every.getPeriod().getValue() : 1;
    // Spring numbers the days of the week in its own way: * means 1-7 (Monday to Sunday), not 0-7
    // as in a crontab. A 7 at the start of a range is read as 0, so 7-2 is Sunday to Tuesday.
    boolean springWeek = this == DAY_OF_WEEK && !crontab;
    int from = springWeek ? 1 : min;
    int to = max;
    if (range instanceof On on) {
      from = requireInRange(on.getTime().getValue(), min, max);
      to = item instanceof Every ? max : from;
    } else if (range instanceof Between between) {
      from = requireInRange((Integer) between.getFrom().getValue(), min, max);
      to = requireInRange((Integer) between.getTo().getValue(), min, max);
      if (springWeek && from == 7 && to == 7) {
        throw invalid("a range from Sunday to Sunday, which may be one day or all: write SUN or *");
      }
      from = springWeek ? from % 7 : from;
    }
    if (from > to) {
      throw invalid("the range " + from + "-" + to + ", which runs backwards: write two ranges");
    }
    if (step == 0) {
      throw invalid("a step of 0: write 1 or more");
    }
    BitSet numbers = new BitSet();
    for (long number = from; number <= to; number += step) {
      numbers.set((int) number);
    }
    return numbers;
  }

  private Predicate<LocalDate> specialWeekday(On on) {
    int wanted = requireInRange(on.getTime().getValue(), min, max) % 7;
    Predicate<LocalDate> named = day -> weekday(day) % 7 == wanted;
    if (on.getSpecialChar().getValue() == SpecialChar.L) {
      return named.and(day -> day.getDayOfMonth() + 7 > day.lengthOfMonth());
    }
    int nth = requireInRange(on.getNth().getValue(), 1, 5);
    return named.and(day -> (day.getDayOfMonth() + 6) / 7 == nth);
  }

  private Predicate<LocalDate> specialDay(On on) {
    SpecialChar letter = on.getSpecialChar().getValue();
    if (letter == SpecialChar.L) {
      int before =
          on.getNth().getValue() < 0
              ? 0
              : requireInRange(on.getNth().getValue(), 1, SHORTEST_MONTH - 1);
      return day -> day.getDayOfMonth() == day.lengthOfMonth() - before;
    }
    if (letter == SpecialChar.LW) {
      return day ->
          weekday(day) <= 5
              && day.getDayOfMonth() + (weekday(day) == 5 ? 3 : 1) > day.lengthOfMonth();
    }
    int near = requireInRange(on.getTime().getValue(), min, SHORTEST_MONTH);
    return day -> {
      int late = day.getDayOfMonth() - near;
      return (late == 0 && weekday(day) <= 5)
          || (late == -1 && weekday(day) == 5)
          || (weekday(day) == 1 && (late == 1 || (late == 2 && near == 1)));
    };
  }

  private static int weekday(LocalDate day) {
    return day.getDayOfWeek().getValue();
  }

  private int requireInRange(int number, int least, int most) {
    if (number < least || number > most) {
      throw invalid(number + ": write " + least + " to " + most);
    }
    return number;
  }

  private IllegalArgumentException invalid(String what) {
    return new IllegalArgumentException(
        "its " + name().toLowerCase(Locale.ROOT).replace('_', ' ') + " has " + what);
  }
}
