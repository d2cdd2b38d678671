package io.pacekeeper.core.admin;

import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends claims to a state.
 *
 * @param names the resources, groups or nodes; or the name of the cluster
 * @param owner whose claim ends; null for that of the caller, and one that has no owner
 * @param everybody whether all claims end
 */
public record EndClaims(
    Claimable state, List<String> names, @Nullable String owner, boolean everybody)
    implements Verb {
  private static final String TARGET_ROLE = "target-role";

  /** How long an enable lets the cluster retry failed starts, as for a database that is late. */
  private static final Duration FIRST_RETRIES = Duration.ofSeconds(15);

  public EndClaims {
    names = List.copyOf(names);
    if (owner != null) {
      Refusals.requireName("owner", owner);
    }
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    List<String> gone = names.stream().filter(name -> state.isClaimedButGone(view, name)).toList();
    List<String> subjects =
        state.subjects(view, names.stream().filter(name -> !gone.contains(name)).toList());
    Edits edits = new Edits(view);
    List<String> messages = new ArrayList<>();
    Stream.concat(subjects.stream(), gone.stream())
        .forEach(subject -> messages.add(release(view, caller, edits, subject)));
    GroupSettings groups = state.groups(view);
    for (String group :
        subjects.stream().map(groups::groupOf).filter(Objects::nonNull).distinct().toList()) {
      List<String> others = new ArrayList<>(groups.members(group));
      others.removeAll(subjects);
      messages.addAll(releaseGroup(view, caller, edits, group, others));
    }
    String otherCause = otherCause(edits, subjects);
    if (otherCause != null && edits.isEmpty()) {
      throw Refusals.notPossible(otherCause);
    } else if (otherCause != null) {
      return edits
          .plan(List.of())
          .then((later, by) -> {
            throw new HaException(otherCause);
          });
    }
    Plan plan = edits.plan(messages);
    return state == Claimable.DISABLED
        ? plan.awaitingIfAsked(
            caller,
            timeout ->
                started(view, subjects, timeout)
                    .whileWanted(later -> disabledAgain(view, later, subjects)),
            subjects.stream().map(id -> id + " is started").toArray(String[]::new))
        : plan.awaitingIfAsked(caller, Goal::rest);
  }

  /** Returns whether it enables a resource whose start has failed before. */
  public boolean meetsFailedStart(ClusterView view) {
    return state == Claimable.DISABLED
        && names.stream()
            .flatMap(name -> GroupName.members(name, view.cib().resources()).stream())
            .anyMatch(id -> !Activities.failedStart(view, id).isEmpty());
  }

  /** The caller was told of the claims that stayed, and may be waiting for their end. */
  private Optional<String> disabledAgain(ClusterView before, ClusterView now, List<String> ids) {
    return ids.stream()
        .flatMap(id ->
            state.holding(now, id).stream()
                .filter(claim -> !claim.isOfRestart() && !state.holding(before, id).contains(claim))
                .map(claim -> "%s has disabled %s meanwhile".formatted(claim.owner(), id)))
        .findFirst();
  }

  private String release(ClusterView view, Requester caller, Edits edits, String subject) {
    List<Claim> before = state.holding(view, subject);
    List<Claim> left = left(before, caller);
    boolean changed = !left.equals(before);
    if (changed) {
      end(view, caller, edits, subject);
    } else if (!left.isEmpty()) {
      throw Refusals.notPossible(
          "%s stays %s: requested by %s; to end that, name its owner or everybody (in pk: --owner NAME or --everybody)"
              .formatted(
                  subject, state.adjective(view, subject), Claimable.describe(left, caller)));
    }
    if (state == Claimable.DISABLED) {
      ChangeNote note = caller.note(view, subject + " has the target role Started");
      changed |= edits.config(config -> withoutStoppedRole(config, subject, note));
    }
    if (!left.isEmpty()) {
      return "%s stays %s: still requested by %s"
          .formatted(subject, state.adjective(view, subject), Claimable.describe(left, caller));
    }
    return changed
        ? subject + " is no longer " + state.adjective(view, subject)
        : subject + " is not " + state.adjective(view, subject) + "; nothing changed";
  }

  /**
   * Ends the claims on a group of which members are released. The other members keep them as their
   * own, so that an administrator can release one member after the other.
   */
  private List<String> releaseGroup(
      ClusterView view, Requester caller, Edits edits, String group, List<String> others) {
    List<Claim> ended = end(view, caller, edits, group);
    if (ended.isEmpty() || others.isEmpty()) {
      return List.of();
    }
    for (String id : others) {
      List<Claim> kept = Claim.longest(Claim.holding(state.read(edits, id), view.now()), ended);
      if (kept.size() > Claim.LIMIT) {
        throw Refusals.nothingChanged(
            "%s would have more than %s claims; name the group %s"
                .formatted(id, Claim.LIMIT, group));
      }
      state.write(edits, id, kept, caller.note(view, id + " stays " + state.adjective(view, id)));
    }
    return List.of(
        "this ends the request for the whole group %s; still %s: %s"
            .formatted(group, state.adjective(view, group), String.join(", ", others)));
  }

  /** Ends the claims that are stored under a name, and returns them. */
  private List<Claim> end(ClusterView view, Requester caller, Edits edits, String holder) {
    List<Claim> before = Claim.holding(state.read(edits, holder), view.now());
    List<Claim> left = left(before, caller);
    if (!left.equals(before)) {
      state.write(edits, holder, left, caller.note(view, state.deed(holder, false)));
    }
    return before.stream().filter(claim -> !left.contains(claim)).toList();
  }

  private List<Claim> left(List<Claim> claims, Requester caller) {
    if (everybody) {
      return List.of();
    }
    return owner == null
        ? Claim.without(Claim.without(claims, caller.name()), Claim.UNNAMED)
        : Claim.without(claims, owner);
  }

  /** Ends the target role of a resource that was created or imported as disabled. */
  private static ConfigDocument withoutStoppedRole(
      ConfigDocument config, String id, ChangeNote note) {
    GroupSettings groups = GroupSettings.of(config);
    if (!config.administered().resources().containsKey(id)
        || !"stopped".equalsIgnoreCase(groups.overrides(id).get(TARGET_ROLE))) {
      return config;
    }
    // The removal ends that of the group, which would stop the members that are added later.
    ConfigDocument without = groups.withOverrides(List.of(id), Map.of(TARGET_ROLE, ""));
    return GroupSettings.of(without)
        .withOverrides(List.of(id), Map.of(TARGET_ROLE, "Started"))
        .with(note);
  }

  /** Returns what keeps up the state although no claim does, or null. */
  private @Nullable String otherCause(Edits edits, List<String> subjects) {
    if (state == Claimable.CLUSTER_MAINTENANCE) {
      return ClusterLookup.config(edits.view()).options().maintenanceMode()
          ? subjects.get(0)
              + " stays in maintenance because of its property; run pk property unset maintenance-mode"
          : null;
    } else if (state != Claimable.DISABLED) {
      return null;
    }
    ClusterView after = edits.view();
    return subjects.stream()
        .filter(id -> ClusterLookup.resource(after, id).targetRole() == TargetRole.STOPPED)
        .filter(id -> state.holding(after, id).isEmpty())
        .map(id ->
            "%s stays stopped because of its target-role; run pk resource meta %s target-role=Started"
                .formatted(id, id))
        .findFirst()
        .orElse(null);
  }

  private Goal started(ClusterView before, List<String> resources, Duration timeout) {
    Function<ClusterView, List<String>> left =
        view ->
            resources.stream()
                .filter(id -> !isStarted(view, id) || whyNoNode(before, view, id).isPresent())
                .toList();
    return Goal.of(
            resources,
            timeout,
            view -> {
              if (!view.now().isBefore(before.now().plus(FIRST_RETRIES))) {
                for (String id : resources) {
                  whyNoNode(before, view, id)
                      .ifPresent(why -> {
                        throw new HaException(why);
                      });
                }
              }
              return left.apply(view).isEmpty();
            },
            view -> Goal.late(left.apply(view).get(0), "started", timeout, ""))
        .locating(List.of())
        .alsoAbout(dependents(before.cib().graph(), resources));
  }

  private static Set<String> dependents(ConstraintGraph graph, List<String> resources) {
    return ConstraintGraph.reach(
        resources,
        id -> graph.followers(id, Edge.class).filter(Edge::binds).map(edge -> edge.other(id)));
  }

  /** A shard whose start has failed on one node is still to start on the next. */
  private static boolean isStarted(ClusterView view, String id) {
    return Activities.isStarted(view, id)
        && (Activities.failures(view, id).isEmpty() || Activities.areSettled(view, List.of(id)));
  }

  /** Says so if failed starts, its own or those of what it needs, leave a resource no node. */
  private Optional<String> whyNoNode(ClusterView before, ClusterView view, String resource) {
    List<FailedOperation> starts =
        view.observed().failures().stream()
            .filter(failure -> failure.operation() == Operation.START)
            .toList();
    if (starts.isEmpty()
        || !state.holding(view, resource).isEmpty()
        || !Activities.isSteady(view)) {
      return Optional.empty();
    }
    // A shard can be without a node while the other shards run.
    Set<String> down = new TreeSet<>(Set.of(resource));
    Activities.failures(view, resource).forEach(failure -> down.add(failure.resource()));
    down.removeIf(id -> !Activities.isStopped(view, id));
    for (String id : down) {
      String own = Activities.failedStart(view, id);
      boolean hopeless =
          own.isEmpty()
              ? !before.observed().failures().containsAll(starts)
                  && Activities.isStopped(view, resource)
                  && Activities.isAtRest(view)
              : Activities.areSettled(view, List.of(id));
      if (hopeless) {
        return Optional.of(
            "%s is enabled, but cannot run on any node now%s; to see why, run pk resource explain %1$s"
                .formatted(id, own));
      }
    }
    return Optional.empty();
  }
}
