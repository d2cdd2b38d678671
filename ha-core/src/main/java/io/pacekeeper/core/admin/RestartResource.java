package io.pacekeeper.core.admin;

import com.google.common.base.Ascii;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import io.pacekeeper.core.whatif.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Stops a resource or group and starts it again, in order with what depends on it. */
public record RestartResource(String resource) implements Verb {
  public RestartResource {
    Objects.requireNonNull(resource, "resource");
  }

  @Override
  public boolean isEarly(ClusterView view) {
    return Activities.isUnreported(view, resource);
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    ConfigChecks.requireDirectives(view);
    ResourceTarget target = ResourceTarget.of(view, resource);
    List<Claim> others =
        target.ids().stream()
            .flatMap(id -> holding(view, id).stream())
            .filter(Claim::isOfRestart)
            .toList();
    if (!others.isEmpty()) {
      throw Refusals.notPossible(
          "%s is being restarted already: %s"
              .formatted(resource, Claimable.describe(others, caller)));
    }
    MoveConstraints.requireWanted(target);
    // What is not active now need not be active afterwards.
    List<String> active =
        target.ids().stream()
            .filter(id -> Activities.of(view, id).stream().anyMatch(Activities::isStarted))
            .toList();
    if (active.isEmpty()) {
      throw Refusals.notPossible(resource + " is not active, so it cannot be restarted");
    }
    MoveConstraints.requireManaged(view, target, "restart");
    requireNoNodeInMaintenance(view, active);
    Duration timeout = caller.timeoutOr(Goal.DEFAULT_TIMEOUT);
    Duration length = timeout.plus(Goal.GRACE);
    Claim claim = new Claim(owner(caller), "", view.now(), view.now().plus(length));

    // The other members of a group stop with the first one.
    String first = active.get(0);
    return claims(view, caller, first, "", all -> Claim.with(all, claim))
        .plan(List.of())
        .awaiting(
            Goal.of(
                active,
                timeout,
                later -> active.stream().allMatch(id -> Activities.isStopped(later, id)),
                later -> Goal.late(resource, "stopped", timeout, "")),
            (later, by) ->
                release(later, by, first, ": stopped")
                    .plan(List.of(resource + ": stopped"))
                    .awaiting(started(active, timeout), Verb.saying(resource + " was restarted")))
        .undoneBy(
            (later, by) -> release(later, by, first, ": cancelled").plan(List.of()),
            "the restart was cancelled",
            "%s stays stopped for up to %s: start it with pk resource enable %s %s"
                .formatted(resource, Durations.format(length), first, claim.ownerOption()));
  }

  @Override
  public List<String> preview(ClusterView view, Requester caller) {
    Cib disabled = Edits.after(view, plan(view, caller).writes()).cib();
    ClusterSimulation stop = ClusterSimulation.of(disabled, List.of(), view.now());
    List<String> lines = new ArrayList<>(stop.transition());
    lines.addAll(Verb.transition(view.cib().withNodes(stop.revised().nodes()), view.now()));
    return lines;
  }

  /** An instance of a clone on such a node would never stop, and all others would wait for it. */
  private void requireNoNodeInMaintenance(ClusterView view, List<String> active) {
    String node = Activities.nodeInMaintenance(view, active);
    if (node != null) {
      throw Refusals.notPossible(
          "nothing changed: %s cannot restart: it is active on %s, which is in maintenance; end that first"
              .formatted(resource, node));
    }
  }

  private static String owner(Requester caller) {
    return Ascii.truncate(Claim.RESTART + caller.name(), Refusals.MAX_OWNER, "");
  }

  private static List<Claim> holding(ClusterView view, String id) {
    return Claimable.DISABLED.holding(view, id);
  }

  private Edits release(ClusterView view, Requester caller, String id, String how) {
    return claims(view, caller, id, how, all -> Claim.without(all, owner(caller)));
  }

  private Edits claims(
      ClusterView view,
      Requester caller,
      String id,
      String how,
      UnaryOperator<List<Claim>> change) {
    Edits edits = new Edits(view);
    List<Claim> before = Claimable.DISABLED.read(edits, id);
    List<Claim> after = Refusals.checked(Reason.NOT_POSSIBLE, () -> change.apply(before));
    if (!after.equals(before)) {
      Claimable.DISABLED.write(edits, id, after, caller.note(view, "restart of " + resource + how));
    }
    return edits;
  }

  private Goal started(List<String> active, Duration timeout) {
    return Goal.of(
        active,
        timeout,
        view -> {
          requirePlace(view, active.get(0));
          return active.stream().allMatch(id -> Activities.isStarted(view, id));
        },
        view ->
            "%s was stopped, and has not started again after %s; to see why, run pk resource explain %s"
                .formatted(resource, Durations.format(timeout), resource));
  }

  private void requirePlace(ClusterView view, String id) {
    List<Claim> claims = holding(view, id);
    if (!Activities.isStopped(view, id) || claims.stream().anyMatch(Claim::isOfRestart)) {
      return;
    } else if (!claims.isEmpty()) {
      throw new HaException(
          "%s was stopped, and %s has disabled it meanwhile"
              .formatted(resource, claims.get(0).owner()));
    }
    Forecast forecast = view.forecast();
    if (forecast.actions().isEmpty()
        && forecast.assignment().keySet().stream()
            .map(InstanceName::resource)
            .noneMatch(id::equals)) {
      String failure =
          Activities.failures(view, id).stream()
              .filter(one -> one.operation() == Operation.START)
              .map(one -> " (its start failed on %s: %s)".formatted(one.node(), one.reason()))
              .findFirst()
              .orElse("");
      throw new HaException(
          "%s was stopped, and cannot run on any node now%s; to see why, run pk resource explain %1$s"
              .formatted(resource, failure));
    }
  }
}
