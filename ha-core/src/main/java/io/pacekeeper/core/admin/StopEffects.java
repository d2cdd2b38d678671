package io.pacekeeper.core.admin;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.whatif.PlayedDecision;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What the cluster would stop because of a change. */
final class StopEffects {
  private StopEffects() {}

  /** Throws if others would stop, move or be demoted, which they would not do anyway. */
  static void requireNone(ClusterView view, ClusterView disabled, Collection<String> resources) {
    Set<String> others = stops(disabled, action -> true);
    others.removeAll(resources);
    others.removeAll(stops(view, action -> true));
    if (!others.isEmpty()) {
      throw Refusals.nothingChanged(
          "%s would stop or move, too; to disable %s all the same, leave out --safe"
              .formatted(String.join(", ", others), String.join(", ", resources)));
    }
  }

  /** Returns what a change would stop or demote without waiting until it is idle. */
  static Set<String> forced(ClusterView view, ClusterView changed) {
    Set<String> stopped = stops(changed, action -> !action.whenIdle());
    stopped.removeAll(stops(view, action -> !action.whenIdle()));
    return stopped;
  }

  private static Set<String> stops(ClusterView view, Predicate<ResourceAction> which) {
    Set<String> stopped = new TreeSet<>();
    for (PlayedDecision step : view.play(view.cib())) {
      for (Transition.Action action : step.transition().actions()) {
        if (action instanceof ResourceAction it
            && which.test(it)
            && (it.operation() == Operation.STOP || it.operation() == Operation.DEMOTE)) {
          stopped.add(InstanceName.resource(it.resource()));
        }
      }
    }
    return stopped;
  }
}
