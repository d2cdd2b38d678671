package io.pacekeeper.core.controller.resources;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The part of one resource's activation that is not in the log of {@link ActivationRecorder} yet.
 */
final class UnloggedActivation {
  /** Since when the resource runs; null from when its stop begins or it fails. */
  private @Nullable Instant runsSince;

  /** When the last run went into the log; null once a stop has succeeded. */
  private @Nullable Instant unsureSince;

  /** Whether a stop has failed and none has succeeded since. */
  private boolean stopHasFailed;

  void begin(Instant now) {
    runsSince = now;
  }

  /** Ends the run. Returns when it began, or null if there is none. */
  @Nullable Instant end(Instant now) {
    Instant since = runsSince;
    if (since != null) {
      runsSince = null;
      unsureSince = now;
    }
    return since;
  }

  void stopFailed() {
    stopHasFailed = true;
  }

  /** A stop has succeeded. Returns since when the resource may have run on, or null. */
  @Nullable Instant stopped() {
    Instant unsure = stopHasFailed ? unsureSince : null;
    stopHasFailed = false;
    unsureSince = null;
    return unsure;
  }
}
