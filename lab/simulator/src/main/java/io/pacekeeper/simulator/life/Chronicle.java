package io.pacekeeper.simulator.life;

import com.google.common.primitives.Longs;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ServiceTimeline;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import io.pacekeeper.simulator.life.ObservedCalls.Running;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the cluster says of its past with what the services saw. Each check returns what is
 * wrong, or null.
 *
 * @param origin the true time at which the life began
 */
record Chronicle(ObservedCalls observed, Instant origin) {
  /** Wall clocks are up to 2 s off and drift, and a node's last report may be a second old. */
  private static final Duration SLACK = Duration.ofSeconds(5);

  /** The time line has no bar where nothing ran, and no stripe where something did. */
  @Nullable String timeline(ServiceTimeline timeline, Instant now) {
    Map<String, List<Running>> byName =
        observed.all().stream()
            .collect(Collectors.groupingBy(one -> one.name, TreeMap::new, Collectors.toList()));
    for (Map.Entry<String, List<Running>> runs : byName.entrySet()) {
      List<Span> spans = timeline.of(runs.getKey());
      for (Span span : spans) {
        Instant end = span.until();
        // The page shows nothing before the beginning.
        long from =
            Math.max(nanos(span.from().plus(SLACK)), nanos(timeline.beginning().plus(SLACK)));
        long until = nanos((end == null ? now : end).minus(SLACK));
        if (from < until && !isTrue(span.node(), from, until, runs.getValue())) {
          return "Past: the time line of %s has %s, which is not what ran"
              .formatted(runs.getKey(), span);
        }
      }
      for (Running one : runs.getValue()) {
        if (one.untilNanos == Long.MAX_VALUE
            && !observed.hasFailed(one)
            && one.fromNanos < nanos(now.minus(SLACK))
            && spans.stream()
                .noneMatch(bar -> one.node.equals(bar.node()) && bar.until() == null)) {
          return "Past: the time line has no bar for " + one;
        }
      }
    }
    return null;
  }

  private static boolean isTrue(@Nullable String node, long from, long until, List<Running> runs) {
    return node == null
        ? runs.stream()
            .noneMatch(one ->
                one.fromNanos < until
                    && from < Longs.min(one.untilNanos, one.frozenNanos, one.failedNanos))
        : runs.stream()
            .anyMatch(
                one -> one.node.equals(node) && one.fromNanos <= from && until <= one.untilNanos);
  }

  /**
   * The history names the nodes that have stopped their services during an outage of the store.
   *
   * @param beginning how far back the history reaches
   * @param outages when the outage began, by node
   */
  @Nullable String history(
      ClusterHistory history, Instant beginning, Map<String, Instant> outages) {
    for (Map.Entry<String, Instant> outage : outages.entrySet()) {
      if (outage.getValue().isAfter(beginning)
          && history.events().stream()
              .filter(event -> event.kind().equals("lease") && outage.getKey().equals(event.node()))
              .noneMatch(event -> event.at().isAfter(outage.getValue()))) {
        return "Past: the history does not say that %s stopped its services without the store"
            .formatted(outage.getKey());
      }
    }
    return null;
  }

  /** Returns whether the history says that the companion of a node has killed it since then. */
  boolean explainsKill(ClusterHistory history, String node, Instant since) {
    return history.events().stream()
        .filter(event -> node.equals(event.node()) && event.at().isAfter(since))
        .anyMatch(event -> event.text().contains("companion has killed"));
  }

  private long nanos(Instant time) {
    return Duration.between(origin, time).toNanos();
  }
}
