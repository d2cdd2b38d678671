package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.explain.ScoreWords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The scheduler for one command, which decides each state of the cluster only once. A move asks
 * about the same few states in its preview, in each of its checks, and while it waits. Thread-safe.
 *
 * <p>A decision is reused for an equal information base until its {@link Transition#recheckAt}.
 */
public final class RecentDecisions {
  /** A restart looks at six states. */
  private static final int MAX_KEPT = 8;

  /** Rules about the time of day are not part of {@link Transition#recheckAt}. */
  private static final Duration MAX_AGE = Duration.ofSeconds(2);

  private record Decided(
      Cib cib, Instant at, Search search, SchedulingResult result, Transition transition) {
    boolean holds(Cib other, Instant now) {
      Instant recheckAt = transition.recheckAt();
      return !now.isBefore(at)
          && Duration.between(at, now).compareTo(MAX_AGE) < 0
          && (recheckAt == null || now.isBefore(recheckAt))
          && cib.equals(other);
    }
  }

  /** Newest first. If two threads add one at once, one of them is only made again. */
  private volatile List<Decided> recent = List.of();

  /** Returns the result of {@link Scheduler#schedule}. */
  public Transition schedule(Cib cib, Instant now) {
    return decide(cib, now).transition();
  }

  /**
   * Returns the result of {@link Scheduler#inspect} without the scores, because for those the
   * engine would have to place every resource.
   *
   * @param words for a move to a node with a higher score
   */
  public Inspection inspect(Cib cib, Instant now, ScoreWords words) {
    Decided decided = decide(cib, now);
    return Scheduler.inspection(
        decided.result(),
        Scheduler.transition(cib, decided.result(), decided.search(), decided.at(), words));
  }

  private Decided decide(Cib cib, Instant now) {
    for (Decided earlier : recent) {
      if (earlier.holds(cib, now)) {
        return earlier;
      }
    }
    Search search = new Search(now, false);
    SchedulingResult result = search.decide(cib);
    Transition transition = Scheduler.transition(cib, result, search, now, ScoreWords.PRESENT);
    Decided decided = new Decided(cib, now, search, result, transition);
    recent = Stream.concat(Stream.of(decided), recent.stream()).limit(MAX_KEPT).toList();
    return decided;
  }
}
