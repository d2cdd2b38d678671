package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Claims a state, such as the standby of nodes.
 *
 * @param names the resources, groups or nodes; or the name of the cluster
 * @param owner null for the caller
 * @param length how long; null until the owner ends it
 */
public record AddClaim(
    Claimable state,
    List<String> names,
    @Nullable String owner,
    String reason,
    @Nullable Duration length)
    implements Verb {
  public AddClaim {
    names = List.copyOf(names);
    Refusals.requireReason(reason);
    Refusals.requirePositive("duration", length);
    if (owner != null) {
      Refusals.requireName("owner", owner);
    }
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    List<String> subjects = state.subjects(view, names);
    if (length != null) {
      ConfigChecks.requireDirectives(view); // An older node would not end it.
    }
    Claim wanted =
        new Claim(
            owner == null ? Refusals.requireName("owner", caller.name()) : owner,
            reason,
            view.now(),
            length == null ? null : view.now().plus(length));
    Edits edits = new Edits(view);
    List<String> messages = new ArrayList<>();
    for (String subject : subjects) {
      List<Claim> before = Claim.holding(state.read(edits, subject), view.now());
      List<Claim> after = Refusals.checked(Reason.NOT_POSSIBLE, () -> with(before, wanted));
      if (!after.equals(before)) {
        state.write(edits, subject, after, caller.note(view, state.deed(subject, true)));
      }
      messages.add(outcome(subject, before, after, caller));
      if (state == Claimable.DISABLED) {
        messages.addAll(whyLeftRunning(view, subject));
      }
    }
    Plan plan =
        edits.plan(messages).confirmedBy(node -> !state.isOfNodes() || subjects.contains(node));
    return switch (state) {
      case DISABLED ->
          plan.awaitingIfAsked(
              caller,
              timeout -> stopped(subjects, timeout),
              subjects.stream().map(id -> id + " is stopped").toArray(String[]::new));
      case STANDBY ->
          plan.awaitingIfAsked(
              caller,
              timeout -> emptied(view, subjects, timeout),
              "no resource is active on " + String.join(", ", subjects));
      default -> plan; // Maintenance is in force once the nodes have confirmed it.
    };
  }

  private static List<String> whyLeftRunning(ClusterView view, String id) {
    if (!view.cib().manages(ClusterLookup.resource(view, id)) && !Activities.isStopped(view, id)) {
      return List.of(id + " keeps running while it is in maintenance or unmanaged");
    }
    String node = Activities.nodeInMaintenance(view, List.of(id));
    return node == null
        ? List.of()
        : List.of(id + " keeps running on " + node + " while that node is in maintenance");
  }

  /** Returns a verb that is refused if other resources would stop, move or be demoted. */
  public Verb withoutSideEffects() {
    return (view, caller) -> {
      Plan plan = plan(view, caller);
      StopEffects.requireNone(view, Edits.after(view, plan.writes()), state.subjects(view, names));
      return plan;
    };
  }

  /** Returns the claims with one more; the same if its owner wants the same already. */
  private static List<Claim> with(List<Claim> claims, Claim wanted) {
    for (Claim claim : claims) {
      if (claim.owner().equals(wanted.owner())) {
        String reason = wanted.reason().isEmpty() ? claim.reason() : wanted.reason();
        return Claim.with(claims, new Claim(wanted.owner(), reason, claim.since(), wanted.until()));
      }
    }
    return Claim.with(claims, wanted);
  }

  private String outcome(String subject, List<Claim> before, List<Claim> after, Requester caller) {
    if (after.equals(before)) {
      return subject + " is already " + state.adjective + "; nothing changed";
    }
    if (before.isEmpty()) {
      Instant until = after.get(0).until();
      return subject
          + " is now "
          + state.adjective
          + (until == null ? "" : " until " + caller.time(until));
    }
    return "%s was already %s; now requested by %s"
        .formatted(subject, state.adjective, Claimable.describe(after, caller));
  }

  private static Goal stopped(List<String> resources, Duration timeout) {
    Function<ClusterView, List<String>> left =
        view -> resources.stream().filter(id -> !Activities.isStopped(view, id)).toList();
    return Goal.of(
        resources,
        timeout,
        view -> left.apply(view).isEmpty(),
        view ->
            Goal.late(left.apply(view).get(0), "stopped", timeout, "; the request stays in force"));
  }

  private static Goal emptied(ClusterView before, List<String> nodes, Duration timeout) {
    return Goal.of(
        Activities.on(before, nodes),
        timeout,
        view -> Activities.on(view, nodes).isEmpty(),
        view -> {
          List<String> left = Activities.on(view, nodes);
          return "%s %s still active on %s after %s; the standby stays in force; to see why, run pk resource explain %s"
              .formatted(
                  String.join(", ", left),
                  left.size() == 1 ? "is" : "are",
                  String.join(", ", nodes),
                  Durations.format(timeout),
                  left.get(0));
        });
  }
}
