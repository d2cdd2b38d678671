package io.pacekeeper.core.status;

import com.google.common.collect.Maps;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Says when the services are tried again whose starts have failed. */
final class RetryWarning {
  /** An outage can hit thousands of services. */
  private static final int MAX_NAMED = 5;

  private RetryWarning() {}

  /**
   * Returns at most two warnings: for those that wait after the loss of a JVM, and for the rest.
   */
  static List<String> of(Cib cib, Instant now) {
    SortedMap<String, Instant> attempts;
    try {
      attempts = Scheduler.nextAttempts(cib, now);
    } catch (RuntimeException | StackOverflowError undecided) {
      return List.of(); // The DC reports that it cannot decide, and then it tries nothing.
    }
    if (attempts.isEmpty()) {
      return List.of();
    }

    Set<String> delayed = delayedByDeaths(cib);
    Map<String, Instant> usual = Maps.filterKeys(attempts, id -> !delayed.contains(id));
    Map<String, Instant> held = Maps.filterKeys(attempts, delayed::contains);
    List<String> warnings = new ArrayList<>();
    if (!usual.isEmpty()) {
      warnings.add(text(usual, "no other node is left"));
    }
    if (!held.isEmpty()) {
      String id = held.size() == 1 ? held.keySet().iterator().next() : "ID";
      warnings.add(text(held, "a JVM was lost") + "; " + CrashedStart.advice(id));
    }
    return warnings;
  }

  private static Set<String> delayedByDeaths(Cib cib) {
    return cib.nodes().values().stream()
        .flatMap(node -> node.resources().entrySet().stream())
        .filter(one -> CrashedStart.delays(one.getKey(), one.getValue()))
        .map(one -> InstanceName.resource(one.getKey()))
        .collect(Collectors.toSet());
  }

  private static String text(Map<String, Instant> attempts, String why) {
    String names = String.join(", ", attempts.keySet().stream().limit(MAX_NAMED).toList());
    int more = attempts.size() - MAX_NAMED;
    return "%s could not be started, and %s: the next attempt is at %s"
        .formatted(
            more > 0 ? names + " and " + more + " more" : names,
            why,
            Collections.min(attempts.values()));
  }
}
