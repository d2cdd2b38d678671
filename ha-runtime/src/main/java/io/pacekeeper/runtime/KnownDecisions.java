package io.pacekeeper.runtime;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The last decision, and the one that is made for a succession plan. The scheduler decides the same
 * for the same, so they need not be made again.
 */
final class KnownDecisions {

  private final BiFunction<Cib, Instant, Transition> scheduler;
  private final Executor background;
  private volatile @Nullable Known last;

  /** Only the controller's thread uses it. */
  private @Nullable FutureTask<Known> planned;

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
    return newest != null && newest.holds(cib, now) ? newest.transition() : null;
  }

  /** Decides, and remembers the result. */
  Transition decide(Cib cib, Instant now) {
    Transition transition = scheduler.apply(cib, now);
    last = new Known(cib, now, transition);
    return transition;
  }

  /**
   * Returns the decision if it has been made in the background. Otherwise has it made, as soon as
   * no other is under way there.
   */
  @Nullable Transition poll(Cib cib, Instant now) {
    FutureTask<Known> task = planned;
    if (task != null && !task.isDone()) {
      return null;
    }
    planned = null;
    Known made = task == null ? null : result(task);
    if (made != null && made.at().equals(now) && made.cib().equals(cib)) {
      return made.transition();
    }
    FutureTask<Known> next = new FutureTask<>(() -> new Known(cib, now, scheduler.apply(cib, now)));
    background.execute(next);
    planned = next;
    return null;
  }

  private static Known result(FutureTask<Known> done) {
    try {
      return done.get();
    } catch (ExecutionException | InterruptedException e) {
      throw new IllegalStateException("the decision for a plan has failed", e);
    }
  }
}
