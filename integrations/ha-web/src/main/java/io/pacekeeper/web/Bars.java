package io.pacekeeper.web;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds the bars of the page's timeline. A period in which a resource ran nowhere is shown as
 * paused if an operator had disabled the resource, and otherwise as an outage.
 */
final class Bars {
  private static final Pattern SWITCH = Pattern.compile("(disable|enable) of (.*?), via .*");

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

  private record Switch(Instant at, boolean disables) {}

  private final ListMultimap<String, Switch> switches = ArrayListMultimap.create();

  Bars(List<Event> history) {
    for (Event event : history) {
      Matcher text = SWITCH.matcher(event.text());
      if (event.kind().equals("change") && text.matches()) {
        for (String name : text.group(2).split("[ ,]+", -1)) {
          switches.put(name, new Switch(event.at(), text.group(1).equals("disable")));
        }
      }
    }
  }

  /**
   * Returns the bars for the time spans in which a resource ran on a node or nowhere.
   *
   * @param names the names under which an operator can disable the resource, such as the name of
   *     its group
   * @param disabled whether the resource is disabled now
   */
  List<Bar> of(List<Span> spans, List<String> names, boolean disabled) {
    List<Switch> own =
        names.stream()
            .flatMap(name -> switches.get(name).stream())
            .sorted(Comparator.comparing(Switch::at))
            .toList();
    List<Bar> bars = new ArrayList<>();
    Instant started = Instant.MIN;
    for (Span span : spans) {
      if (span.node() == null) {
        bars.addAll(ofGap(span, between(own, started, span.until()), disabled));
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
    Switch last = switches.get(switches.size() - 1);
    Instant from = first.at().isAfter(gap.from()) ? first.at() : gap.from();
    boolean startedSoon = end != null && end.isBefore(last.at().plus(USUAL_START));
    // If the resource runs again although its last event is a disable, that disable has expired.
    // The history does not record when, so show the resource as paused until it ran again.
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
