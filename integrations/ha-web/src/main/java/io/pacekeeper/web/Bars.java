package io.pacekeeper.web;

import io.pacekeeper.core.status.Pauses.Switch;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the bars of the page's timeline. A period in which a resource ran nowhere is shown as
 * paused if an operator had disabled the resource or something that it needs, and otherwise as an
 * outage.
 */
final class Bars {
  /**
   * How long a resource may take to start after it was enabled. If it takes longer, the delay is
   * shown as an outage.
   */
  private static final Duration USUAL_START = Duration.ofMinutes(1);

  /**
   * A time in which a resource ran on one node, or nowhere.
   *
   * @param paused whether the resource ran nowhere because an operator had disabled it
   */
  record Bar(@Nullable String node, Instant from, @Nullable Instant until, boolean paused) {}

  private Bars() {}

  /**
   * Returns the bars for the time spans in which a resource ran on a node or nowhere.
   *
   * @param switches when it was disabled and enabled, oldest first
   * @param disabled whether it is stopped on purpose now
   */
  static List<Bar> of(List<Span> spans, List<Switch> switches, boolean disabled) {
    List<Bar> bars = new ArrayList<>();
    Instant started = Instant.MIN;
    for (Span span : spans) {
      if (span.node() == null) {
        bars.addAll(ofGap(span, between(switches, started, span.until()), disabled));
      } else {
        started = span.from();
        bars.add(new Bar(span.node(), started, span.until(), false));
      }
    }
    return bars;
  }

  /** Returns the disable and enable events in a period, beginning with the first disable. */
  private static List<Switch> between(List<Switch> all, Instant from, @Nullable Instant until) {
    return all.stream()
        .filter(one -> one.at().isAfter(from) && (until == null || one.at().isBefore(until)))
        .dropWhile(one -> !one.disables())
        .toList();
  }

  private static List<Bar> ofGap(Span gap, List<Switch> switches, boolean disabled) {
    Instant end = gap.until();
    boolean lasts = disabled && end == null;
    if (switches.isEmpty()) {
      return List.of(new Bar(null, gap.from(), end, lasts));
    }
    Switch first = switches.get(0);
    Switch last = switches.getLast();
    Instant from = first.at().isAfter(gap.from()) ? first.at() : gap.from();
    boolean startedSoon = end != null && end.isBefore(last.at().plus(USUAL_START));
    // An older release does not record when a disable expires, so the pause lasts until the start.
    boolean toTheEnd = lasts || startedSoon || (end != null && last.disables());
    if (!toTheEnd && !last.at().isAfter(from)) {
      return List.of(new Bar(null, gap.from(), end, false));
    }
    List<Bar> bars = new ArrayList<>();
    if (from.isAfter(gap.from())) {
      bars.add(new Bar(null, gap.from(), from, false));
    }
    bars.add(new Bar(null, from, toTheEnd ? end : last.at(), true));
    if (!toTheEnd) {
      bars.add(new Bar(null, last.at(), end, false));
    }
    return bars;
  }
}
