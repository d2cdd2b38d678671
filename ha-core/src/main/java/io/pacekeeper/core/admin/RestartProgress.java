package io.pacekeeper.core.admin;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Follows a restart. The stop may be over between two reads, so tokens tell old instances from new
 * ones.
 *
 * @param name the resource or group, as the caller named it
 * @param active the resource, or the members that were active
 * @param before the cluster before the restart
 * @param affected what has to run again, with the dependents
 */
record RestartProgress(
    String name, List<String> active, Cib before, RunningInstances affected, Duration timeout) {

  /** Returns the goal of the stop. It leaves the reports of new instances to the next step. */
  Goal stop(Predicate<ClusterView> over) {
    Goal goal =
        Goal.of(
                active,
                timeout,
                over,
                view ->
                    Goal.late(name, "stopped", timeout, "; the cluster goes on with the restart"))
            .locating(List.of());
    return new Goal(
        timeout,
        // Before the request is written, its absence does not mean that the stop is over.
        view ->
            over.test(view) && !view.cib().equals(before) ? Map.of() : goal.progress().apply(view),
        goal.reached(),
        goal.late(),
        goal.needs(),
        goal.subjects());
  }

  /** Returns the step after the stop. */
  Plan start(ClusterView view) {
    requireNoOldInstance(view);
    return Plan.saying(name + ": stopped")
        .awaiting(
            Goal.of(active, timeout, this::isBack, this::late).locating(List.of()),
            Verb.saying(name + " was restarted"));
  }

  private void requireNoOldInstance(ClusterView view) {
    for (NodeState node : view.cib().nodes().values()) {
      NodeState earlier = before.nodes().get(node.name());
      node.resources()
          .forEach((instance, state) -> {
            if (earlier != null
                && InstanceName.isOfAny(instance, active)
                && isSameActivation(earlier.resource(instance), state)) {
              throw new HaException(
                  "%s was not restarted on %s: it could not be stopped, or somebody has ended the request; see pk status"
                      .formatted(instance, node.name()));
            }
          });
    }
  }

  private static boolean isSameActivation(ResourceState earlier, ResourceState now) {
    return earlier.phase() == ResourceState.Phase.STARTED
        && now.phase() == ResourceState.Phase.STARTED
        && earlier.token() == now.token();
  }

  private boolean isBack(ClusterView view) {
    requireNoOldInstance(view); // A stop that was only ordered may have been dropped.
    RunningInstances missing = affected.lackingIn(view.cib());
    RunningInstances.Slot slot = missing.first(active);
    if (slot == null) {
      return true;
    }
    List<Claim> claims = Claimable.DISABLED.holding(view, slot.resource());
    if (claims.stream().anyMatch(Claim::isOfRestart)
        || view.cib().shards().stopped().contains(slot.name())) {
      return false;
    } else if (!claims.isEmpty()) {
      throw new HaException(
          "%s was stopped, and %s has disabled it meanwhile"
              .formatted(slot.resource(), claims.get(0).owner()));
    }
    String failure = Activities.failedStart(view, slot.name());
    // A service may set its promotion score long after its start.
    boolean mayFollow =
        failure.isEmpty()
            && missing.counts().keySet().stream().anyMatch(RunningInstances.Slot::promoted);
    if (!mayFollow && Activities.isSteady(view) && Activities.isAtRest(view)) {
      throw new HaException(
          "%s was stopped, and cannot run on any node now%s; to see why, run pk resource explain %s"
              .formatted(affected.describe(slot), failure, slot.resource()));
    }
    return false;
  }

  private String late(ClusterView view) {
    RunningInstances.Slot slot =
        Objects.requireNonNull(affected.lackingIn(view.cib()).first(active));
    return "%s was stopped, and has not started again after %s%s; to see why, run pk resource explain %s"
        .formatted(
            affected.describe(slot),
            Durations.format(timeout),
            Activities.failedStart(view, slot.name()),
            slot.resource());
  }
}
