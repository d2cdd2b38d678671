package io.pacekeeper.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarningTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "job a waits (on n1)                   | that ends within 11m",
        "the DC found a problem: a moved       | see pk resource explain a",
        "it cannot decide (java.lang.Error: x) | undo the last change",
        "it cannot decide (Error: x))          | undo the last change",
        "job a has run for 03:00:00            | wait (or else: stop it)",
        "it cannot decide (java.lang.Error: x) |",
        "job a has run for 03:00:00            |"
      })
  void theRemedyOfABareSentenceFollowsItsLastColon(String cause, String remedy) {
    Warning warning =
        new Warning(Warning.Kind.OTHER, null, remedy == null ? cause : cause + ": " + remedy);

    assertThat(warning.cause()).isEqualTo(cause);
    assertThat(warning.remedy()).isEqualTo(remedy);
  }
}
