package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Scheduler;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/** Says when the services are tried again whose starts have failed. */
final class RetryWarning {
  /** An outage can hit thousands of services. */
  private static final int MAX_NAMED = 5;

  private RetryWarning() {}

  /** Returns one warning for all of them, or none. */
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

    String names = String.join(", ", attempts.keySet().stream().limit(MAX_NAMED).toList());
    int more = attempts.size() - MAX_NAMED;
    return List.of(
        "%s could not be started, and no other node is left: the next attempt is at %s"
            .formatted(
                more > 0 ? names + " and " + more + " more" : names,
                Collections.min(attempts.values())));
  }
}
