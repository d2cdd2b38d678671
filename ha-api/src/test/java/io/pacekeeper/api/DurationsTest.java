package io.pacekeeper.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "0, PT0S",
    "30, PT30S",
    "500ms, PT0.5S",
    "500 ms, PT0.5S",
    "250msec, PT0.25S",
    "1500us, PT0.0015S",
    "1500usec, PT0.0015S",
    "20s, PT20S",
    "20sec, PT20S",
    "20 seconds, PT20S",
    "1m, PT1M",
    "1min, PT1M",
    "1 minute, PT1M",
    "90s, PT1M30S",
    "2h, PT2H",
    "2hr, PT2H",
    "7d, PT168H",
    "1 day, PT24H",
    "1h 30min, PT1H30M",
    "1h30m, PT1H30M",
    "1d 2h 3min 4s 5ms, PT26H3M4.005S",
    "PT1M, PT1M",
    "pt1m30s, PT1M30S",
    "P1DT2H, PT26H",
    "'  20S  ', PT20S",
  })
  void everyNotationIsRead(String text, Duration meaning) {
    assertThat(Durations.parse(text)).isEqualTo(meaning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "soon",
        "s",
        "1.5s",
        "5x",
        "5 s x",
        "1h 30",
        "30 1h",
        "1s 1h",
        "5m 5m",
        "+5s",
        "P",
        "1h,30min",
        "--5s",
        "5s-"
      })
  void anythingElseIsRefusedWithAnExample(String text) {
    assertThatThrownBy(() -> Durations.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "'"
                + text
                + "' is not a duration: write a number and a unit, such as 500ms, 20s, 5min or 1h"
                + " 30min");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-5s", "-1", "-1h 30min", "PT-5S", "-PT5S"})
  void aNegativeDurationIsRefused(String text) {
    assertThatThrownBy(() -> Durations.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("'" + text + "' is negative: write a duration of zero or longer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"999999999999999999d", "999999999999999999", "999999999999999999h"})
  void aDurationThatNoCounterHoldsIsRefused(String text) {
    assertThatThrownBy(() -> Durations.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("'" + text + "' is too long for a duration");
  }

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0s",
    "PT0.5S, 500ms",
    "PT20S, 20s",
    "PT1M, 1min",
    "PT1M30S, 90s",
    "PT2H, 2h",
    "PT1H30M, 90min",
    "PT1M0.5S, 60500ms",
    "PT-0.5S, -500ms",
    "PT-2M, -2min",
    "PT9223372036854775807S, 9223372036854775807s",
    "PT-9223372036854775808S, -9223372036854775808s"
  })
  void aDurationIsWrittenInTheLargestUnitThatFits(Duration duration, String text) {
    assertThat(Durations.format(duration)).isEqualTo(text);
  }

  @Test
  void aLimitedDurationCanBeCountedInNanoseconds() {
    Duration longest = Durations.atMostTenYears(Duration.ofSeconds(Long.MAX_VALUE));
    assertThat(longest.toNanos()).isEqualTo(3652L * 86_400 * 1_000_000_000);
    assertThat(Durations.atMostTenYears(Duration.ofDays(3))).isEqualTo(Duration.ofDays(3));
  }

  @Test
  void whatIsWrittenIsReadBack() {
    Random random = new Random(7);
    long[] units = {1, 1000, 60_000, 3_600_000, 86_400_000};
    for (int i = 0; i < 10_000; i++) {
      long unit = units[random.nextInt(units.length)];
      Duration duration = Duration.ofMillis(unit * random.nextInt(100_000));

      assertThat(Durations.parse(Durations.format(duration))).isEqualTo(duration);
      assertThat(Durations.parse(duration.toString())).isEqualTo(duration);
      assertThat(Durations.parse(inParts(duration))).isEqualTo(duration);
    }
  }

  private static String inParts(Duration duration) {
    return "%sd %sh %smin %ss %sms"
        .formatted(
            duration.toDaysPart(),
            duration.toHoursPart(),
            duration.toMinutesPart(),
            duration.toSecondsPart(),
            duration.toMillisPart());
  }
}
