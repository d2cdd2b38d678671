package io.pacekeeper.core.constraint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules as text, and their dates. */
class RuleTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "os gt version 1.10 or (defined ssd and kind eq string)",
        "date in_range to 2030-01-01 and date gt 2020-01-01T08:00+01:00",
        "date in_range 2030-01-01 to duration days=2 hours=1",
        "date-spec hours=9-16 weekdays=1-5 and #uname ne a"
      })
  void aRuleIsWrittenAsItWasRead(String text) {
    assertThat(RuleText.format(RuleText.parse(text))).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "a eq 1 and b eq 2 or c eq 3, use parentheses",
    "(a eq 1, ends where",
    "a eq 1), where 'and' or 'or'",
    "date gt 2030-02-30, invalid date",
    "date gt 08:00, invalid date",
    "date-spec hours=22-6, join two date-specs",
    "date in_range 2030-01-01 to 2029-01-01, ends before it begins",
    "date-spec weekdays=0, in 1-7",
    "date-spec moon=1, unknown setting",
    "defined #is_dc, no attribute #is_dc"
  })
  void aMistakeIsNamed(String text, String message) {
    assertThatThrownBy(() -> RuleText.parse(text)).hasMessageContaining(message);
  }

  /** Summer time begins on the Sunday after this Friday. */
  @ParameterizedTest
  @CsvSource({
    "date-spec hours=9-16 weekdays=1-5, 2026-03-30T07:00:00Z",
    "date-spec minutes=30-, 2026-03-27T18:30:00Z",
    "date gt 2026-03-30T09:00, 2026-03-30T07:00:01Z",
    "date lt 2999-01-01, 2026-04-03T18:10:00Z",
    "date lt 2020-01-01,"
  })
  void aDateSaysWhenToAskAgain(String text, Instant expected) {
    RuleDates dates = new RuleDates(Instant.parse("2026-03-27T18:10:00Z"));

    dates.settled(RuleText.parse(text), ZoneId.of("Europe/Berlin"));

    assertThat(dates.nextChange()).isEqualTo(expected);
  }
}
