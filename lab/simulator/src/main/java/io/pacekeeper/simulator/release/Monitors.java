package io.pacekeeper.simulator.release;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.simulator.release.ObservedCalls.Instance;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Compares the monitors that the services saw with the definitions in force. */
final class Monitors {
  /** Longer than every interval that a release declares. */
  static final Duration LONGEST = Duration.ofSeconds(10);

  private static final long SLACK_NANOS = 400_000_000;

  private Monitors() {}

  /** Returns what is wrong, or null. */
  static @Nullable String verdict(Outcome actual, long nanos) {
    for (Instance one : actual.active()) {
      ResourceDefinition service = actual.definitions().get(one.id());
      if (service == null || actual.leavesAlone(one.id())) {
        continue;
      }
      Duration interval =
          service.monitorsFor(one.promoted).stream()
              .map(MonitorDefinition::interval)
              .findFirst()
              .orElse(null);
      long silent = one.monitoredNanos == ObservedCalls.NEVER ? nanos : nanos - one.monitoredNanos;
      if (interval == null && silent < LONGEST.toNanos()) {
        return one + " is still monitored";
      } else if (interval != null
          && (silent > interval.toNanos() + SLACK_NANOS
              || Math.abs(one.pauseNanos - interval.toNanos()) > SLACK_NANOS)) {
        return "%s is not monitored every %s s".formatted(one, interval.toSeconds());
      }
    }
    return null;
  }
}
