package io.pacekeeper.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTest {
  private static final Map<String, String> NODE =
      Map.of("zone", "west", "disk", "10", "load", "0.5", "#uname", "node1");

  @ParameterizedTest
  @CsvSource({
    "zone eq west, true",
    "zone eq east, false",
    "zone ne east, true",
    "zone ne west, false",
    "zone lt x, true",
    "disk gt 9, true",
    "disk lt 9, false",
    "disk gte 10.0, true",
    "disk lte 10, true",
    "disk gt 10, false",
    "load lt 1, true",
    "#uname eq node1, true",
    "defined zone, true",
    "defined ssd, false",
    "not_defined ssd, true",
    "not_defined zone, false",
    "zone eq west and disk gt 9, true",
    "zone eq west and disk gt 10, false",
    "zone eq east or disk gt 9, true",
    "zone eq east or disk gt 10, false"
  })
  void anExpressionComparesAnAttribute(String rule, boolean matches) {
    assertThat(Rule.parse(rule).matches(NODE)).isEqualTo(matches);
  }

  @ParameterizedTest
  @ValueSource(strings = {"eq", "lt", "lte", "gt", "gte"})
  void aMissingAttributeMatchesNoComparison(String operator) {
    assertThat(Rule.parse("ssd " + operator + " yes").matches(NODE)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "1f, 1d",
    "1D, 1",
    "0x1p3, 8",
    "12e3456, 98e7654",
    "9007199254740993, 9007199254740992",
    "West, west"
  })
  void valuesThatOnlyLookAlikeDiffer(String actual, String value) {
    assertThat(Rule.parse("zone eq " + value).matches(Map.of("zone", actual))).isFalse();
    assertThat(Rule.parse("zone ne " + value).matches(Map.of("zone", actual))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10", "010", "+10", "10.", "10.00", "1e1", ".1E2", " 10 "})
  void aNumberMayBeWrittenInAnyDecimalForm(String ten) {
    assertThat(Rule.parse("disk eq 10").matches(Map.of("disk", ten))).isTrue();
  }

  @Test
  void aMissingAttributeIsDifferentFromEverything() {
    assertThat(Rule.parse("ssd ne yes").matches(NODE)).isTrue();
  }

  @Test
  void wordsAreComparedAsWordsWhereOneIsNotANumber() {
    assertThat(Rule.parse("disk lt a").matches(NODE)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zone eq west",
        "defined zone",
        "zone eq west and disk gt 9 and not_defined ssd",
        "zone eq west or zone eq east"
      })
  void aRuleIsWrittenAsItIsRead(String rule) {
    assertThat(Rule.parse(rule).toString()).isEqualTo(rule);
    assertThat(Rule.parse("  " + rule.replace(" ", "   ") + " ")).isEqualTo(Rule.parse(rule));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zone is west | the rule 'zone is west' has the unknown operator 'is': use eq, ne, lt, lte,"
            + " gt, gte, defined or not_defined",
        "zone eq | the rule 'zone eq' ends where an expression was expected: write"
            + " 'ATTRIBUTE OPERATOR VALUE' or 'defined ATTRIBUTE'",
        "defined zone and | the rule 'defined zone and' ends where an expression was expected: write"
            + " 'ATTRIBUTE OPERATOR VALUE' or 'defined ATTRIBUTE'",
        "defined a xor defined b | the rule 'defined a xor defined b' has 'xor' where 'and' or 'or'"
            + " was expected",
        "defined a and defined b or defined c | the rule 'defined a and defined b or defined c'"
            + " mixes 'and' with 'or': use one, or two constraints"
      })
  void whatCannotBeReadIsNamed(String rule, String message) {
    assertThatThrownBy(() -> Rule.parse(rule))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(message);
  }

  @Test
  void anEmptyRuleIsRefused() {
    assertThatThrownBy(() -> Rule.parse("")).isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @CsvSource({"7d, 30d", "7, 30d", "9.5f, 10", "-Infinity, -5", "1d, 1f", "30s, 7s"})
  void whatJavaReadsAsDifferentNumbersIsOrderedBySizeAndTheRestAsText(String less, String more) {
    assertThat(Rule.parse("kept gt " + less).matches(Map.of("kept", more))).isTrue();
    assertThat(Rule.parse("kept gte " + more).matches(Map.of("kept", less))).isFalse();
  }
}
