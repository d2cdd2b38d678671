package io.pacekeeper.runtime;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last decision, and those that were prepared. The scheduler decides the same for the same, so
 * they need not be made again.
 */
final class KnownDecisions {
  private static final Logger LOG = LoggerFactory.getLogger(KnownDecisions.class);

  /** No further decision is prepared after this time. */
  private static final Duration LONGEST = Duration.ofSeconds(1);

  private final BiFunction<Cib, Instant, Transition> scheduler;
  private final Executor background;
  private volatile @Nullable Known last;

  /** Another list tells a preparation under way that it is outdated. */
  private volatile List<Known> prepared = List.of();

  private record Known(Cib cib, Instant at, Transition transition) {
    boolean holds(Cib input, Instant now) {
      Instant until = transition.recheckAt();
      return !now.isBefore(at) && (until == null || now.isBefore(until)) && cib.equals(input);
    }
  }

  KnownDecisions(BiFunction<Cib, Instant, Transition> scheduler, Executor background) {
    this.scheduler = scheduler;
    this.background = background;
  }

  /** Returns the decision for this input, or null if it has to be made. */
  @Nullable Transition find(Cib cib, Instant now) {
    Known newest = last;
    Known known = newest != null && newest.holds(cib, now) ? newest : find(prepared, cib, now);
    return known == null ? null : known.transition();
  }

  private static @Nullable Known find(List<Known> among, Cib cib, Instant now) {
    for (Known known : among) {
      if (known.holds(cib, now)) {
        return known;
      }
    }
    return null;
  }

  /** Decides, and remembers the result. */
  Transition decide(Cib cib, Instant now) {
    Transition transition = scheduler.apply(cib, now);
    last = new Known(cib, now, transition);
    return transition;
  }

  @SuppressWarnings("ReferenceEquality")
  void prepare(List<Cib> inputs, Instant now) {
    List<Known> before = prepared;
    List<Known> next = new CopyOnWriteArrayList<>();
    prepared = next;
    long end = System.nanoTime() + LONGEST.toNanos();
    if (!inputs.isEmpty()) {
      background.execute(
          () -> {
            try {
              for (Cib cib : inputs) {
                if (prepared != next || System.nanoTime() - end >= 0) {
                  return;
                }
                Known known = find(before, cib, now);
                next.add(known == null ? new Known(cib, now, scheduler.apply(cib, now)) : known);
              }
            } catch (RuntimeException | StackOverflowError e) {
              LOG.debug("a decision could not be prepared, and is made when it is needed", e);
            }
          });
    }
  }
}
