package io.pacekeeper.core.admin;

import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a resource away from a node.
 *
 * @param node null for the node on which it is active
 * @param length how long; null until it is cleared
 */
public record BanResource(String resource, @Nullable String node, @Nullable Duration length)
    implements Verb {
  public BanResource {
    Objects.requireNonNull(resource, "resource");
    Refusals.requirePositive("duration of a ban", length);
  }

  @Override
  public boolean isEarly(ClusterView view) {
    return node == null && Activities.isUnreported(view, resource);
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    ResourceTarget target = ResourceTarget.of(view, resource);
    String from = node == null ? MoveConstraints.home(view, target) : node;
    ClusterLookup.requireNode(view, from);
    ResourceLocation asked =
        MoveConstraints.ban(view, target, from, length == null ? null : view.now().plus(length));
    ResourceLocation longest =
        MoveConstraints.directives(view).locations().stream()
            .filter(
                other -> other.id().equals(asked.id()) && other.location().equals(asked.location()))
            .filter(other -> MoveConstraints.outlasts(other, asked))
            .findFirst()
            .orElse(asked);
    Instant until = longest.until();
    ResourceLocation location = MoveConstraints.ban(view, target, from, until);
    ChangeNote note = caller.note(view, StoredText.ban(resource, from));
    Edits edits = new Edits(view);
    edits.directives(before -> MoveConstraints.with(before, location, note));

    List<String> messages = new ArrayList<>();
    messages.add(
        "%s is kept away from %s until %s: %s"
            .formatted(
                resource,
                from,
                until == null ? "pk resource clear" : caller.time(until),
                location.id()));
    if (!location.equals(asked)) {
      messages.add(
          "an earlier ban lasts longer, and stays; to end it, run pk resource clear %s %s"
              .formatted(resource, from));
    }
    String first = target.first().id();
    if (view.forecast().nodeOf(first) != null && edits.view().forecast().nodeOf(first) == null) {
      messages.add(resource + " cannot run on any other node, and stops");
    }
    Plan plan = edits.plan(messages).confirmedBy(from::equals);
    Duration timeout = caller.timeout();
    return timeout == null
        ? plan
        : plan.awaiting(
            departure(target, from, timeout)
                .locating(List.of())
                .whileWanted(later -> whyEnded(later, location)),
            LingeringRuns.awaitOf(
                view,
                job -> target.ids().contains(job.id()),
                from::equals,
                timeout,
                Verb.saying(resource + " is not on " + from)));
  }

  private Optional<String> whyEnded(ClusterView view, ResourceLocation ban) {
    if (MoveConstraints.holds(view, ban)) {
      return Optional.empty();
    }
    return Optional.of(
        ban.holds(view.now())
            ? "somebody else has cleared the ban of " + resource + " meanwhile"
            : "the ban of "
                + resource
                + " has expired before it was carried out; let it last longer");
  }

  private Goal departure(ResourceTarget target, String from, Duration timeout) {
    return Goal.of(
        target.ids(),
        timeout,
        view ->
            Collections.disjoint(Activities.on(view, Set.of(from)), target.ids())
                && Activities.isAtRest(view),
        view ->
            Goal.late(resource, "moved away from " + from, timeout, "; the ban stays in force"));
  }
}
