package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.SchedulerRun;
import io.pacekeeper.core.scheduler.Transition;

/**
 * The saved input of a decision is complete: deciding again from it gives the same result, byte for
 * byte.
 */
public final class DecisionsCanBeRepeated implements Invariant {
  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Scheduled scheduled) {
      SchedulerRun run = scheduled.run();
      Transition again = Scheduler.schedule(run.input().cib(), run.input().now());
      if (!again.equals(run.decided())) {
        throw new InvariantViolation(
            DecisionsCanBeRepeated.class,
            scheduled.process()
                + " decided "
                + run.decided()
                + ", but of the input that is kept follows "
                + again);
      }
    }
  }
}
