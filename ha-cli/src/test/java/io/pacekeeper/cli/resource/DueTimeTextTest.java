package io.pacekeeper.cli.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.admin.Requester;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DueTimeTextTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UTC",
        "Z",
        "+05:30",
        "Europe/Berlin",
        "Asia/Shanghai",
        "America/Chicago",
        "Asia/Kolkata",
        "America/Sao_Paulo",
        "Etc/GMT+3"
      })
  void whatIsPrintedIsReadAgainAlsoInTheHourThatComesTwice(String name) {
    ZoneId zone = ZoneId.of(name);
    for (String text :
        List.of("2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z", "2026-11-01T07:30:00Z")) {
      Instant time = Instant.parse(text);
      Instant odd = time.plusMillis(40);

      assertThat(DueTimeText.parse(Requester.time(time, zone), zone)).isEqualTo(time);
      assertThat(DueTimeText.parse(DueTimeText.of(time, zone), zone)).isEqualTo(time);
      assertThat(DueTimeText.parse(DueTimeText.of(odd, zone), zone)).isEqualTo(odd);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"2026-03-01T02:00:00Z", "2026-03-01T03:00+01:00", "2026-03-01 02:00:00 UTC"})
  void aTimeWithAnOffsetIsReadOnAnyHost(String text) {
    assertThat(DueTimeText.parse(text, BERLIN)).isEqualTo("2026-03-01T02:00:00Z");
  }

  @Test
  void theShortNameOfAnotherZoneIsNotGuessed() {
    assertThatThrownBy(() -> DueTimeText.parse("2026-03-01 02:00:00 CST", BERLIN))
        .hasMessageStartingWith("CST is not the time zone of this host");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yesterday", "2026-03-01T02:00:00", "2026-02-30 02:00:00 UTC"})
  void anythingElseGetsOneSentence(String text) {
    assertThatThrownBy(() -> DueTimeText.parse(text, BERLIN))
        .isInstanceOf(HaException.class)
        .hasMessageStartingWith("invalid time '" + text + "' for --due: copy it from");
  }
}
