package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.explain.ScoreWords;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import io.pacekeeper.core.whatif.ClusterSimulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves a resource or shard and its group to a node.
 *
 * @param node null for the best other node
 * @param sticky whether the constraint stays afterwards
 * @param length how long it stays; null until it is cleared
 */
public record MoveResource(
    String resource, @Nullable String node, boolean sticky, @Nullable Duration length)
    implements Verb {
  public MoveResource {
    Objects.requireNonNull(resource, "resource");
    Refusals.requireLength("move", sticky, length);
  }

  @Override
  public boolean isEarly(ClusterView view) {
    return Activities.isUnreported(view, resource)
        || Activities.awaitsReplica(view, resource, node);
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    ResourceTarget target = ResourceTarget.orShard(view, resource);
    MoveConstraints.requireSingle(target);
    MoveConstraints.requireWanted(target);
    String to =
        node == null
            ? MoveConstraints.otherNode(view, target, caller.note(view, "question"))
            : node;
    ClusterLookup.requireNode(view, to);
    ResourceTarget whole = target.whole(view);
    List<String> active = active(view, whole, target);
    if (!sticky && Activities.areOnlyOn(view, active, to) && !isLeaving(view, active.get(0), to)) {
      return Plan.saying(resource + " is already on " + to + "; nothing changed");
    }

    ResourceLocation location = MoveConstraints.move(view, target, to, until(view, caller));
    ChangeNote note = caller.note(view, "move of " + resource + " to " + to);
    ClusterView moved = MoveConstraints.requirePossible(view, location, note);
    if (!sticky) {
      MoveConstraints.requireStays(view, moved, location, note);
    }
    Forecast forecast = moved.forecast();
    List<String> moving = active.stream().filter(id -> to.equals(forecast.nodeOf(id))).toList();
    List<String> messages = new ArrayList<>();
    active.stream()
        .filter(id -> !moving.contains(id))
        .forEach(id -> messages.add(id + " cannot run on " + to + ", and stops"));
    MoveConstraints.directives(view).locations().stream()
        .filter(other -> other.id().equals(location.id()) && other.holds(view.now()))
        .filter(other ->
            !sticky
                || !other.location().equals(location.location())
                || MoveConstraints.outlasts(other, location))
        .forEach(other ->
            messages.add(
                "this ends the earlier move of %s to %s: %s"
                    .formatted(resource, other.location().node(), other.id())));
    messages.add(
        "moving %s to %s%s%s"
            .formatted(
                resource,
                to,
                whole.equals(target) ? "" : ", with its group " + whole.name(),
                sticky ? ", where it will stay: " + location.id() : ""));

    Relocation relocation =
        new Relocation(resource, location, moving, Followers.of(view, moved, moving, to));
    return sticky
        ? relocation.sticky(view, caller, messages)
        : relocation.temporary(view, caller, messages, Verb.saying(resource + " is on " + to));
  }

  /**
   * Returns the preview, with "because of this move" in place of the usual reason that a node
   * "would then have a higher score". The higher score comes from the constraint that the move
   * itself adds, so that reason would tell the user nothing.
   */
  @Override
  public List<String> preview(ClusterView view, Requester caller) {
    Cib after = Edits.after(view, plan(view, caller).writes()).cib();
    return ClusterSimulation.lines(after, view.inspect(after, ScoreWords.PREVIEW_OF_MOVE));
  }

  private static boolean isLeaving(ClusterView view, String id, String node) {
    String next = view.forecast().nodeOf(id);
    return next != null && !next.equals(node);
  }

  private @Nullable Instant until(ClusterView view, Requester caller) {
    if (!sticky) {
      return Relocation.expiry(view, caller);
    }
    return length == null ? null : view.now().plus(length);
  }

  /** Returns the active members of a group; if there is none, what was named. */
  private static List<String> active(
      ClusterView view, ResourceTarget whole, ResourceTarget target) {
    List<String> active =
        whole.ids().stream().filter(id -> !Activities.isStopped(view, id)).toList();
    return active.isEmpty() ? List.of(target.firstId()) : active;
  }
}
