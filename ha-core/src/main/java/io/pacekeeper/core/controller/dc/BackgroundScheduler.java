package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A scheduler that can work beside the controller, so that planning never delays the renewal of a
 * lease.
 */
public interface BackgroundScheduler {
  /**
   * Returns the decision for this input if it is ready. Otherwise has it made, and returns null.
   * Must not block.
   */
  @Nullable Transition poll(Cib cib, Instant now);
}
