package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.CurrentPlan;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up a node's shutdown by using its succession plan, the failover that the DC has decided in
 * advance for this node. The node first stops all its resources at once. Then one transaction
 * releases its lease and writes the plan's orders, which start the resources on other nodes.
 *
 * <p>The node writes no report during the stops, because a report would invalidate the plan. If a
 * stop fails, or takes so long that a report is due, the node gives up the plan, and the DC moves
 * the resources as usual. Only a plan that the DC has marked with {@code PlanDocument.forLeave} can
 * be used for a shutdown.
 *
 * <p>See {@code docs/design/plans.md}.
 */
final class PlannedLeave {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final LocalResources services;
  private final Reporter reporter;
  private @Nullable CurrentPlan plan;
  private long untilNanos;

  /** The last orders that were dropped; null if the node does not stop its resources by itself. */
  private @Nullable OrderNumber dropped;

  PlannedLeave(
      NodeIdentity self,
      ClusterDocuments documents,
      ReadState reads,
      NodeLifecycle lifecycle,
      LocalResources services,
      Reporter reporter) {
    this.self = self;
    this.documents = documents;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.services = services;
    this.reporter = reporter;
  }

  /** Stops the resources if there is a plan that allows it. */
  void begin(Moment now) {
    use(services.isQuiet() && reporter.isUpToDate() ? current(now) : null);
    dropped = null;
    if (plan != null) {
      stopAll();
      untilNanos = now.nanos() + reporter.firstWait();
    }
  }

  /**
   * Drops new orders. The others may not know yet that this node leaves, and order it to start
   * something.
   */
  void dropOrders() {
    if (dropped != null && !dropped.equals(services.consumed())) {
      stopAll();
    }
  }

  private void stopAll() {
    dropped = services.consumed();
    services.stopAll(self.node() + " is leaving");
  }

  /** Gives the plan up if it is void, or if the stops fail or take too long. */
  void advance(Moment now) {
    if (plan == null) {
      return;
    }
    if (services.awaitsOnlySlowOnes()) {
      untilNanos = WakeTimes.earlier(untilNanos, now.nanos() + reporter.firstWait());
    }
    // The JVM halts after a failed stop, and only a report lets the others start before that is
    // known.
    boolean failed = services.isQuiet() && !services.unstoppable().isEmpty();
    use(now.nanos() - untilNanos < 0 && !failed ? current(now) : null);
  }

  /** Returns the steps that use the plan, once: a release that failed is repeated without them. */
  List<Transaction.Step> takeSteps() {
    List<Transaction.Step> steps = plan == null ? List.of() : plan.steps();
    use(null);
    return steps;
  }

  private @Nullable CurrentPlan current(Moment now) {
    CurrentPlan found =
        lifecycle.mayAct(now)
            ? CurrentPlan.of(documents, reads, self.node(), lifecycle.incarnation())
            : null;
    return found != null && found.plan().forLeave() ? found : null;
  }

  private void use(@Nullable CurrentPlan next) {
    plan = next;
    reporter.holdReport(next != null);
  }

  long wakeAtNanos() {
    return plan == null ? Long.MAX_VALUE : untilNanos;
  }
}
