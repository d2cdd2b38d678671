package io.pacekeeper.testkit.simulation;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** The scheduler of all nodes, which throws now and then if it is told to. */
public final class FailingScheduler {
  private static final int REMEMBERED = 6;

  private final SeededRandom random;
  private double failing;

  /** Most decisions of a history repeat one of the last, and they are half of its work. */
  private final Deque<Decided> recent = new ArrayDeque<>();

  private record Decided(Cib cib, Instant at, Transition transition) {
    boolean holdsFor(Cib other, Instant now) {
      Instant until = transition.recheckAt();
      return !now.isBefore(at) && (until == null || now.isBefore(until)) && cib.equals(other);
    }
  }

  FailingScheduler(SeededRandom random) {
    this.random = random;
  }

  /** Sets how likely a decision is to throw; 0 for never. */
  public void fail(double probability) {
    failing = probability;
  }

  Transition schedule(Cib cib, Instant now) {
    if (failing > 0 && random.chance(failing)) {
      if (random.chance(0.5)) {
        throw new StackOverflowError("the scheduler fails at random");
      }
      throw new IllegalStateException("the scheduler fails at random");
    }
    for (Decided decided : recent) {
      if (decided.holdsFor(cib, now)) {
        return decided.transition();
      }
    }
    Transition transition = Scheduler.schedule(cib, now);
    recent.addFirst(new Decided(cib, now, transition));
    if (recent.size() > REMEMBERED) {
      recent.removeLast();
    }
    return transition;
  }
}
