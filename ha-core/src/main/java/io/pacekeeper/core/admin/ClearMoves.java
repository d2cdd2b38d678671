package io.pacekeeper.core.admin;

import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Removes the constraints that moves and bans of a resource have left.
 *
 * @param node only those that name this node; null for all
 */
public record ClearMoves(String resource, @Nullable String node) implements Verb {
  public ClearMoves {
    Objects.requireNonNull(resource, "resource");
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    Set<String> names = names(view);
    Predicate<ResourceLocation> which =
        location ->
            (InstanceName.isOfAny(location.resource(), names)
                    || names.stream().anyMatch(name -> MoveConstraints.isOfGroup(location, name)))
                && (node == null || node.equals(location.location().node()));
    List<String> cleared =
        MoveConstraints.directives(view).locations().stream()
            .filter(which)
            .map(ResourceLocation::id)
            .toList();
    if (cleared.isEmpty()) {
      // Only now, because a constraint may name a resource or node that is gone.
      ResourceTarget.orShard(view, resource);
      if (node != null) {
        ClusterLookup.requireNode(view, node);
      }
      return Plan.saying("nothing changed: there is no move or ban of " + resource + " to clear")
          .awaitingIfAsked(caller, Goal::rest);
    }
    Edits edits = new Edits(view);
    ChangeNote note = caller.note(view, "moves and bans of " + resource + " cleared");
    edits.directives(before -> MoveConstraints.without(before, which, note));
    return edits
        .plan(List.of("removed " + String.join(", ", cleared)))
        .awaitingIfAsked(caller, Goal::rest);
  }

  /** Returns the names under which it may be held: its own, and those of its group or members. */
  private Set<String> names(ClusterView view) {
    Set<String> names = new HashSet<>(Set.of(resource));
    ResourceTarget target = ResourceTarget.orNull(view, InstanceName.resource(resource));
    if (target != null && InstanceName.isNumbered(resource)) {
      names.add(target.whole(view).firstId() + resource.substring(resource.indexOf(':')));
    } else if (target != null) {
      names.addAll(target.ids());
      names.add(target.whole(view).name());
    }
    return names;
  }
}
