package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.core.scheduler.Transition;

/**
 * The saved input of a decision is complete: deciding again from it gives the same result, byte for
 * byte.
 */
public final class DecisionsCanBeRepeated implements Invariant {
  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Scheduled scheduled) {
      SchedulerDecision decision = scheduled.decision();
      Transition again = Scheduler.schedule(decision.input().cib(), decision.input().now());
      if (!again.equals(decision.decided())) {
        throw new InvariantViolation(
            DecisionsCanBeRepeated.class,
            scheduled.process()
                + " decided "
                + decision.decided()
                + ", but of the input that is kept follows "
                + again);
      }
    }
  }
}
