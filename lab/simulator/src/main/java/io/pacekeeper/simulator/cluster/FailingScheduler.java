package io.pacekeeper.simulator.cluster;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** The scheduler of all nodes. It takes some time, and stalls or throws if it is told to. */
public final class FailingScheduler {
  private static final int REMEMBERED = 6;
  private static final long USUAL_NANOS = Duration.ofMillis(2).toNanos();
  private static final long SLOW_NANOS = Duration.ofMillis(100).toNanos();

  /** Longer than a DC with the default lease waits for a decision. */
  private static final long STALL_NANOS = Duration.ofSeconds(12).toNanos();

  private final SeededRandom random;
  private double failing;
  private double stalling;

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

  /** Sets how likely a decision is to take seconds; 0 for never. */
  public void stall(double probability) {
    stalling = probability;
  }

  void decide(Effect.Decide request, Timeline timeline, Consumer<? super Input> mailbox) {
    long usual = random.chance(0.05) ? SLOW_NANOS : USUAL_NANOS;
    Input answer = DecisionRequests.answer(request, this::schedule);
    timeline.after(
        random.between(0, random.chance(stalling) ? STALL_NANOS : usual),
        () -> mailbox.accept(answer));
  }

  private Transition schedule(Cib cib, Instant now) {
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
