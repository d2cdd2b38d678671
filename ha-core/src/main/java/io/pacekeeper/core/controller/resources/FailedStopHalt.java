package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Halts the JVM after a failed stop. The halt first waits for the other stops that are under way,
 * because a stop that is cut short can lose writes. It waits at most for the stop budget, the part
 * of a lease that is reserved for stops. Meanwhile the node begins no operation and refuses a
 * cleanup. It also keeps its lease, so the service that did not stop starts nowhere else.
 *
 * <p>A halt for any other reason, such as the end of the lease, does not wait.
 *
 * <p>See {@code docs/design/failures.md#stopping-without-losing-writes}.
 */
final class FailedStopHalt {
  private final LocalResourceTable table;
  private final Duration stopBudget;
  private Effect.@Nullable Halt halt;

  /** When the halt waits no longer; MAX_VALUE if no halt waits. */
  private long dueAtNanos = Long.MAX_VALUE;

  FailedStopHalt(LocalResourceTable table, Duration stopBudget) {
    this.table = table;
    this.stopBudget = stopBudget;
  }

  /** Announces the halt. The first failed stop stays its cause. */
  void request(LocalResource service, String why, Moment now) {
    if (halt == null) {
      halt = new Effect.Halt(why, service.id);
      dueAtNanos = now.nanos() + stopBudget.toNanos();
      table.out.publish(new ClusterEvent.Halting(table.node, why));
    }
  }

  boolean isRequested() {
    return halt != null;
  }

  void advance(Moment now) {
    if (halt != null
        && dueAtNanos != Long.MAX_VALUE
        && (now.nanos() - dueAtNanos >= 0 || !table.hasStopUnderWay())) {
      dueAtNanos = Long.MAX_VALUE;
      table.out.add(halt);
    }
  }

  long wakeAtNanos() {
    return dueAtNanos;
  }
}
