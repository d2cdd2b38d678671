package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.cib.SchedulerInput;
import org.jspecify.annotations.Nullable;

/**
 * One decision of the scheduler in a live cluster.
 *
 * @param node the DC that ran the scheduler
 * @param input the scheduler's input
 * @param decided the scheduler's result
 * @param order the number of the resulting orders, such as {@code 3.17}; null if there was nothing
 *     to order
 */
public record SchedulerDecision(
    String node, SchedulerInput input, Transition decided, @Nullable String order) {

  /**
   * Returns whether this run differs from the previous run in more than its time. The scheduler
   * also runs when nothing has changed.
   */
  public boolean isNewsAfter(@Nullable SchedulerDecision before) {
    return before == null
        || order != null
        || !node.equals(before.node)
        || !decided.equals(before.decided)
        || !input.equals(before.input.at(input.now()));
  }
}
