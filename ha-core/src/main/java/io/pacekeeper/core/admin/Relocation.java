package io.pacekeeper.core.admin;

import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps of a move that has been checked.
 *
 * @param name the resource or group, as the caller named it
 * @param location the constraint that moves it
 * @param moving the resources that have to arrive
 * @param followers what has to arrive with them
 */
record Relocation(
    String name, ResourceLocation location, List<String> moving, Followers followers) {
  /** Returns when a temporary constraint ends if its caller dies and cannot remove it. */
  static Instant expiry(ClusterView view, Requester caller) {
    return view.now().plus(caller.stepTimeout()).plus(Goal.GRACE);
  }

  /** Adds the constraint for good. */
  Plan sticky(ClusterView view, Requester caller, List<String> messages) {
    return put(view, caller, messages)
        .awaitingIfAsked(
            caller,
            timeout ->
                arrival(
                    view,
                    timeout,
                    "; the move stays in force: " + location.id(),
                    followers::haveArrived),
            name + " is on " + node());
  }

  /** Adds the constraint, waits for the resources, and removes it again. */
  Plan temporary(ClusterView view, Requester caller, List<String> messages, Verb afterwards) {
    Instant until = Objects.requireNonNull(location.until());
    Duration timeout = caller.stepTimeout();
    // An undo restores a sticky move. What ends before this move is taken for another temporary
    // one.
    List<ResourceLocation> replaced =
        MoveConstraints.directives(view).locations().stream()
            .filter(other -> other.id().equals(location.id()) && other.holds(until))
            .toList();
    return put(view, caller, messages)
        .awaiting(
            arrival(
                view, timeout, "", later -> followers.haveArrivedOrAreLate(view, later, timeout)),
            (later, by) ->
                finish(view, later, by).then(followers.orLate(later, timeout, afterwards)))
        .undoneBy(
            (later, by) -> remove(later, by, StoredText.TAKEN_BACK, replaced),
            "the move of %s to %s was withdrawn, but a start or stop that has begun goes on"
                .formatted(name, node()),
            "the constraint %s stays until %s: remove it with pk resource clear %s"
                .formatted(location.id(), caller.time(until), name));
  }

  /** Notes the move as done, unless a failure meanwhile would take the resources away again. */
  private Plan finish(ClusterView before, ClusterView view, Requester caller) {
    Plan done = remove(view, caller, StoredText.DONE, List.of());
    List<FailedOperation> failures = new ArrayList<>(view.observed().failures());
    failures.removeAll(before.observed().failures());
    failures.removeIf(failure -> !failure.node().equals(node()));
    if (!failures.isEmpty()
        && !node().equals(Edits.after(view, done.writes()).forecast().nodeOf(moving.get(0)))) {
      FailedOperation first = failures.get(0);
      throw new HaException(
          "%s cannot stay on %s, where %s has failed: %s"
              .formatted(name, node(), first.resource(), first.reason()));
    }
    return done;
  }

  private String node() {
    return String.valueOf(location.location().node());
  }

  private Plan put(ClusterView view, Requester caller, List<String> messages) {
    Edits edits = new Edits(view);
    ChangeNote note = caller.note(view, StoredText.MOVE_OF + name + " to " + node());
    edits.directives(before -> MoveConstraints.with(before, location, note));
    return edits.plan(messages);
  }

  /** Removes the constraint, unless somebody has put another one of its name in its place. */
  private Plan remove(
      ClusterView view, Requester caller, String how, List<ResourceLocation> restored) {
    Edits edits = new Edits(view);
    ChangeNote note = caller.note(view, StoredText.MOVE_OF + name + " to " + node() + how);
    edits.directives(before -> {
      List<ResourceLocation> left = new ArrayList<>(before.locations());
      if (!left.removeIf(location::equals)) {
        return before;
      }
      left.addAll(restored);
      return before.withLocations(left, note);
    });
    return edits.plan(List.of());
  }

  private Goal arrival(
      ClusterView before, Duration timeout, String whatStays, Predicate<ClusterView> followed) {
    Set<FailedOperation> known = Set.copyOf(before.observed().failures());
    return Goal.of(
            Stream.concat(moving.stream(), followers.ids().stream()).toList(),
            timeout,
            view -> {
              moving.forEach(id -> requireNoFailedStart(view, id, known, whatStays));
              Optional<String> failure = followers.whyFailed(view);
              if (failure.isPresent()) {
                throw new HaException(failure.get() + whatStays);
              }
              boolean arrived = Activities.areOnlyOn(view, moving, node()) && followed.test(view);
              if (!arrived && !MoveConstraints.holds(view, location)) {
                throw new HaException(
                    location.holds(view.now())
                        ? "somebody else has moved or cleared " + name + " meanwhile"
                        : "the move of "
                            + name
                            + " has expired before it was carried out; let it last longer");
              }
              NodeState target = view.cib().nodes().get(node());
              if (!arrived
                  && (target == null || target.membership() != NodeState.Membership.ONLINE)) {
                throw new HaException(
                    "%s is not online any more, so %s cannot move there%s"
                        .formatted(node(), name, whatStays));
              }
              return arrived;
            },
            view -> {
              boolean leads = Activities.areOnlyOn(view, moving, node());
              return Goal.late(
                  leads ? followers.awaited(view).get(0) : name,
                  "on " + node(),
                  timeout,
                  whatStays);
            })
        .locating(moving);
  }

  private void requireNoFailedStart(
      ClusterView view, String id, Set<FailedOperation> known, String whatStays) {
    for (FailedOperation failure : Activities.failures(view, id)) {
      if (!known.contains(failure)
          && failure.node().equals(node())
          && failure.operation() == Operation.START) {
        throw new HaException(
            "%s could not be started on %s: %s%s"
                .formatted(id, node(), failure.reason(), whatStays));
      }
    }
  }
}
