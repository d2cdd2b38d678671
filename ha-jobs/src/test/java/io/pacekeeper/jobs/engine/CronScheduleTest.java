package io.pacekeeper.jobs.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {
  private static String next(String expression, String zone, String from, int count) {
    Schedule schedule = CronSchedule.parse(expression, ZoneId.of(zone));
    return Stream.iterate(Instant.parse("2026-" + from + ":00Z"), at -> schedule.after(at, at))
        .skip(1)
        .limit(count)
        .map(at -> at.toString().substring(5, 16))
        .collect(Collectors.joining(" "));
  }

  /** The expected dates are in a year whose 1 January is a Thursday. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 13 * fri    | 01-02T03:00 01-09T03:00 01-13T03:00
          0 0 3 13 * fri  | 02-13T03:00 03-13T03:00 11-13T03:00
          0 3 */2 * 5     | 01-09T03:00 01-23T03:00 02-13T03:00
          0 3 * * */3     | 01-03T03:00 01-04T03:00 01-07T03:00
          0 0 3 * * */3   | 01-01T03:00 01-04T03:00 01-05T03:00
          0 3 * * sun-mon | 01-04T03:00 01-05T03:00 01-11T03:00
          0 3 * * 6-7     | 01-03T03:00 01-04T03:00 01-10T03:00
          @weekly         | 01-04T00:00 01-11T00:00 01-18T00:00
          """)
  void fiveFieldsAreReadAsACrontab(String expression, String expected) {
    assertThat(next(expression, "UTC", "01-01T00:00", 3)).isEqualTo(expected);
  }

  /**
   * The times are in UTC. Berlin begins and ends daylight saving time at 01:00 UTC on the two days
   * that are tested.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * *      | 03-28T00:00 | 03-28T01:30 03-29T01:00 03-30T00:30
          0 2,3 * * *     | 03-29T00:00 | 03-29T01:00 03-30T00:00 03-30T01:00
          30 2 * * *      | 10-24T00:00 | 10-24T00:30 10-25T00:30 10-26T01:30
          30 2 * * *      | 10-25T01:10 | 10-26T01:30 10-27T01:30 10-28T01:30
          */30 * * * *    | 10-25T00:10 | 10-25T00:30 10-25T01:00 10-25T01:30
          30 0-23 * * *   | 10-25T00:10 | 10-25T00:30 10-25T01:30 10-25T02:30
          30 * * * *      | 03-29T00:10 | 03-29T00:30 03-29T01:30 03-29T02:30
          """)
  void summerTimeNeitherSkipsNorRepeatsAFixedTime(String expression, String from, String expected) {
    assertThat(next(expression, "Europe/Berlin", from, 3)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 3 * * ? 2030  | no field for the year
          @reboot           | write six fields
          0 0 30 2 *        | never due
          0 24 * * *        | its hour has 24: write 0 to 23
          0 22-2 * * *      | runs backwards
          */0 * * * *       | a step of 0
          1-9/2/2 * * * *   | its minute has '1-9/2/2'
          0 0 0 * * SUN-SUN | write SUN or *
              0 0 0 31W * *     | write 1 to 28
              0 0 L * *         | which a crontab lacks
          0 0 * * JAN       | its day of week has 'JAN'
          0 0 0 * * MON#6   | write 1 to 5
          0, 0 * * *        | its minute has ''
          """)
  void aMistakeIsNamed(String expression, String problem) {
    assertThatThrownBy(() -> CronSchedule.parse(expression, ZoneOffset.UTC))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(expression, problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*/20 * * * * *", "0 10,40 1-3 * * *", "0 30 2 * * *", "0 0 2,3 * * *"})
  void dueTimesAreCountedAsTheyComeWhenTheOffsetChanges(String expression) {
    for (String name : List.of("Europe/Berlin", "Australia/Lord_Howe")) {
      ZoneId zone = ZoneId.of(name);
      Schedule schedule = CronSchedule.parse(expression, zone);
      Instant change = Instant.parse("2026-01-01T00:00:00Z");
      for (int i = 0; i < 2; i++) {
        change = zone.getRules().nextTransition(change).getInstant();
        Instant first = schedule.after(change.minusSeconds(100_000), change);
        Instant until = change.plusSeconds(100_000);

        assertThat(schedule.count(first, until))
            .isEqualTo(
                Stream.iterate(first, due -> !due.isAfter(until), due -> schedule.after(due, due))
                    .count());
      }
    }
  }
}
