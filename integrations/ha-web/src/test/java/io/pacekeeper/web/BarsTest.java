package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.status.Pauses.Switch;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The ledger runs from second 0 to 100. The gap after that is a pause, an outage or both. */
class BarsTest {
  private final List<Switch> switches = new ArrayList<>();

  private void disable(int second) {
    switches.add(new Switch(Instant.ofEpochSecond(second), true));
  }

  private void enable(int second) {
    switches.add(new Switch(Instant.ofEpochSecond(second), false));
  }

  private List<String> gapUntil(@Nullable Integer second, boolean disabled) {
    Instant stopped = Instant.ofEpochSecond(100);
    List<Span> spans =
        List.of(
            new Span("node1", Instant.EPOCH, stopped),
            new Span(null, stopped, second == null ? null : Instant.ofEpochSecond(second)));
    return Bars.of(spans, switches, disabled).stream()
        .skip(1)
        .map(bar -> (bar.paused() ? "pause " : "outage ") + bar.from().getEpochSecond())
        .toList();
  }

  @Test
  void aDisableIsAPauseUntilItRunsAgain() {
    disable(99);
    enable(500);

    assertThat(gapUntil(502, false)).containsExactly("pause 100");
  }

  @Test
  void whatComesBeforeTheDisableAndLongAfterTheEnableIsAnOutage() {
    disable(200);
    enable(500);

    assertThat(gapUntil(900, false)).containsExactly("outage 100", "pause 200", "outage 500");
  }

  @Test
  void aDisableThatHadEndedExplainsNothing() {
    disable(10);
    enable(11);

    assertThat(gapUntil(102, false)).containsExactly("outage 100");
    assertThat(gapUntil(null, false)).containsExactly("outage 100");
  }

  @Test
  void aPresentDisableNeedsNoNote() {
    assertThat(gapUntil(null, true)).containsExactly("pause 100");
  }

  @Test
  void aServiceThatStaysDownAfterItsDisableHasExpiredIsOut() {
    disable(99);

    assertThat(gapUntil(null, false)).containsExactly("outage 100");
  }
}
