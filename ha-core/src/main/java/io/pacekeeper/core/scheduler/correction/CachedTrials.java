package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides the states that may follow a decision, and caches the results. {@link
 * OscillationDetector} plays a decision through at several paces, which pass through the same
 * states.
 */
final class CachedTrials {
  /**
   * A result holds the engine's whole working set, so only few are kept. A plain move needs two:
   * one with the resource stopped, and one with it on its new node.
   */
  private static final int MAX_CACHED = 4;

  private record Trial(Cib cib, SchedulingResult result) {}

  private final SchedulingResult decided;
  private final Search search;

  /** A list, because a hash code would read every definition, which all states share. */
  private final List<Trial> cached = new ArrayList<>();

  CachedTrials(SchedulingResult decided, Search search) {
    this.decided = decided;
    this.search = search;
  }

  SchedulingResult decide(Cib cib) {
    for (Trial trial : cached) {
      if (trial.cib().equals(cib)) {
        return trial.result();
      }
    }
    SchedulingResult result = search.trial(cib, decided);
    if (cached.size() < MAX_CACHED) {
      cached.add(new Trial(cib, result));
    }
    return result;
  }
}
