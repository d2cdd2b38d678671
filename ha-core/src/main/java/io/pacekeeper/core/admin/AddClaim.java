package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    Claim wanted =
        new Claim(
            owner == null ? Refusals.requireName("owner", caller.name()) : owner,
            UserText.line(reason),
            view.now(),
            length == null ? null : view.now().plus(length));
    Edits edits = new Edits(view);
    List<String> messages = new ArrayList<>();
    GroupSettings groups = state.groups(view);
    for (String holder : state.holders(view, names)) {
      List<Claim> before = claims(view, edits, holder);
      boolean changed = claim(view, caller, edits, holder, wanted);
      // An earlier claim of this owner on a member must not outlast the new one.
      for (String member : groups.members(holder)) {
        if (isClaimedBy(wanted.owner(), claims(view, edits, member))) {
          changed |= claim(view, caller, edits, member, wanted);
        }
      }
      messages.add(outcome(view, holder, changed, before, claims(view, edits, holder), caller));
      String group = groups.groupOf(holder);
      if (group != null && !claims(view, edits, group).isEmpty()) {
        messages.add(
            "%s is also %s with its group %s"
                .formatted(holder, state.adjective(view, holder), group));
      }
    }
    if (state == Claimable.DISABLED) {
      subjects.forEach(id -> messages.addAll(whyLeftRunning(view, id)));
    }
    Plan plan =
        edits.plan(messages).confirmedBy(node -> !state.isOfNodes() || subjects.contains(node));
    Duration timeout = caller.timeout();
    if (timeout == null) {
      return plan;
    }
    return switch (state) {
      case DISABLED ->
          plan.awaiting(
              stopped(subjects, timeout).whileWanted(later -> whyEnded(later, subjects, wanted)),
              LingeringRuns.awaitOf(
                  view,
                  job -> subjects.contains(job.id()),
                  node -> true,
                  timeout,
                  Verb.saying(
                      subjects.stream().map(id -> id + " is stopped").toArray(String[]::new))));
      case STANDBY ->
          plan.awaiting(
              emptied(view, subjects, timeout)
                  .locating(List.of())
                  .whileWanted(later -> whyEnded(later, subjects, wanted)),
              LingeringRuns.awaitOf(
                  view,
                  job -> true,
                  subjects::contains,
                  timeout,
                  Verb.saying("no resource is active on " + String.join(", ", subjects))));
      default -> plan; // Maintenance is in force once the nodes have confirmed it.
    };
  }

  private Optional<String> whyEnded(ClusterView view, List<String> subjects, Claim wanted) {
    String deed = state == Claimable.DISABLED ? "enabled" : "ended the standby of";
    return subjects.stream()
        .filter(subject -> state.holding(view, subject).isEmpty())
        .findFirst()
        .map(subject ->
            wanted.holds(view.now())
                ? "somebody else has %s %s meanwhile".formatted(deed, subject)
                : "the %s has expired before it was carried out; let it last longer"
                    .formatted(state.deed(subject, true)));
  }

  private List<Claim> claims(ClusterView view, Edits edits, String holder) {
    return Claim.holding(state.read(edits, holder), view.now());
  }

  private static boolean isClaimedBy(String owner, List<Claim> claims) {
    return claims.stream().anyMatch(claim -> claim.owner().equals(owner));
  }

  /** Stores a claim, and returns whether that makes a difference. */
  private boolean claim(
      ClusterView view, Requester caller, Edits edits, String holder, Claim wanted) {
    List<Claim> before = claims(view, edits, holder);
    List<Claim> after = Refusals.checked(Reason.NOT_POSSIBLE, () -> with(before, wanted));
    if (after.equals(before)) {
      return false;
    }
    state.write(edits, holder, after, caller.note(view, state.deed(holder, true)));
    return true;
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
        return Claim.with(
            claims,
            new Claim(
                wanted.owner(), reason, claim.since(), wanted.until(), /* outlived= */ false));
      }
    }
    return Claim.with(claims, wanted);
  }

  private String outcome(
      ClusterView view,
      String subject,
      boolean changed,
      List<Claim> before,
      List<Claim> after,
      Requester caller) {
    if (!changed) {
      return subject + " is already " + state.adjective(view, subject) + "; nothing changed";
    }
    if (before.isEmpty()) {
      Instant until = after.get(0).until();
      return subject
          + " is now "
          + state.adjective(view, subject)
          + (until == null ? "" : " until " + caller.time(until));
    }
    return "%s was already %s; now requested by %s"
        .formatted(subject, state.adjective(view, subject), Claimable.describe(after, caller));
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
