package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The ledger runs from second 0 to 100. The gap after that is a pause, an outage or both. */
class BarsTest {
  private final List<Event> history = new ArrayList<>();

  private void at(int second, String what) {
    Instant at = Instant.ofEpochSecond(second);
    history.add(new Event(at, "change", "ann", null, null, 0, what + ", via pk on host1"));
  }

  private List<String> gapUntil(@Nullable Integer second, boolean disabled) {
    Instant stopped = Instant.ofEpochSecond(100);
    List<Span> spans =
        List.of(
            new Span("node1", Instant.EPOCH, stopped),
            new Span(null, stopped, second == null ? null : Instant.ofEpochSecond(second)));
    return new Bars(history)
        .of(spans, List.of("ledger", "books"), disabled).stream()
            .skip(1)
            .map(bar -> (bar.paused() ? "pause " : "outage ") + bar.from().getEpochSecond())
            .toList();
  }

  @Test
  void aDisableOfItsGroupIsAPauseUntilItRunsAgain() {
    at(99, "disable of books");
    at(500, "enable of books");

    assertThat(gapUntil(502, false)).containsExactly("pause 100");
  }

  @Test
  void whatComesBeforeTheDisableAndLongAfterTheEnableIsAnOutage() {
    at(200, "disable of ledger");
    at(500, "enable of ledger");

    assertThat(gapUntil(900, false)).containsExactly("outage 100", "pause 200", "outage 500");
  }

  @Test
  void aDisableThatHadEndedOrThatOfAnotherServiceExplainsNothing() {
    at(10, "disable of ledger");
    at(11, "enable of ledger");
    at(99, "disable of mailer");

    assertThat(gapUntil(102, false)).containsExactly("outage 100");
    assertThat(gapUntil(null, false)).containsExactly("outage 100");
  }

  @Test
  void aPresentDisableNeedsNoNote() {
    assertThat(gapUntil(null, true)).containsExactly("pause 100");
  }

  @Test
  void aServiceThatStaysDownAfterItsDisableHasExpiredIsOut() {
    at(99, "disable of ledger");

    assertThat(gapUntil(null, false)).containsExactly("outage 100");
  }
}
