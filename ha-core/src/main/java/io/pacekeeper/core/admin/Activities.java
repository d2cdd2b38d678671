package io.pacekeeper.core.admin;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.MovedAvoidances;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.status.ClusterView;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Where resources are active. The numbered instances of a clone count for their resource. */
public final class Activities {
  private Activities() {}

  /** Returns where a resource is or could be active. */
  public static List<Activity> of(ClusterView view, String resource) {
    return view.observed().activitiesOf(resource).values().stream().flatMap(List::stream).toList();
  }

  /** Returns the resources that are or could be active on these nodes. */
  static List<String> on(ClusterView view, Collection<String> nodes) {
    return view.observed().activities().entrySet().stream()
        .filter(one -> one.getValue().stream().anyMatch(at -> nodes.contains(at.node())))
        .map(Map.Entry::getKey)
        .sorted()
        .map(InstanceName::resource)
        .distinct()
        .toList();
  }

  /** Returns a node in maintenance on which one of these resources is active, or null. */
  static @Nullable String nodeInMaintenance(ClusterView view, Collection<String> resources) {
    return view.cib().nodes().values().stream()
        .filter(NodeState::maintenance)
        .map(NodeState::name)
        .filter(node ->
            resources.stream()
                .flatMap(id -> of(view, id).stream())
                .anyMatch(at -> at.node().equals(node)))
        .findFirst()
        .orElse(null);
  }

  /** Returns whether a node says that it is active, and that is not only what it said last. */
  public static boolean isStarted(Activity activity) {
    return activity.phase() == Phase.STARTED && activity.confirmed();
  }

  /** Returns whether a resource has started, and none of its instances is still starting. */
  static boolean isStarted(ClusterView view, String resource) {
    List<Activity> all = of(view, resource);
    return all.stream().anyMatch(Activities::isStarted)
        && all.stream().noneMatch(Activities::isUnderWay);
  }

  static boolean isStopped(ClusterView view, String resource) {
    return of(view, resource).isEmpty();
  }

  /** Returns whether resources are active on a node, and could be nowhere else. */
  static boolean areOnlyOn(ClusterView view, List<String> resources, String node) {
    return resources.stream()
        .map(resource -> of(view, resource))
        .allMatch(
            all -> all.size() == 1 && isStarted(all.get(0)) && all.get(0).node().equals(node));
  }

  /** Returns the nodes on which an instance is or could be promoted. */
  static List<String> promotedNodes(Cib cib, String resource) {
    return cib.nodes().values().stream()
        .filter(node -> node.instances(resource).anyMatch(ResourceState::isPossiblyPromoted))
        .map(NodeState::name)
        .toList();
  }

  /** Returns whether a living node says that it has promoted all these resources. */
  static boolean arePromotedOn(ClusterView view, List<String> resources, String node) {
    NodeState state = view.cib().nodes().get(node);
    return state != null
        && state.membership() == NodeState.Membership.ONLINE
        && resources.stream().allMatch(id -> state.instances(id).anyMatch(Activities::isPromoted));
  }

  private static boolean isPromoted(ResourceState state) {
    return state.phase() == ResourceState.Phase.STARTED
        && state.promotion().stage() == Stage.PROMOTED;
  }

  /** Returns whether a living node has yet to say if it runs this resource or its group. */
  static boolean isUnreported(ClusterView view, String name) {
    String number = name.substring(InstanceName.resource(name).length());
    ResourceTarget target = ResourceTarget.orNull(view, InstanceName.resource(name));
    return target != null
        && (hasPendingNode(view)
            || target.whole(view).members().stream()
                .filter(view.cib()::manages)
                .anyMatch(member -> isUnanswered(view, member.id() + number)));
  }

  static boolean hasPendingNode(ClusterView view) {
    return view.cib().nodes().values().stream()
        .anyMatch(node -> node.membership() == NodeState.Membership.PENDING);
  }

  /** Returns whether the answer to an order or the result of a probe is about to come. */
  private static boolean isUnanswered(ClusterView view, String id) {
    return view.cib().nodes().values().stream()
        .filter(node -> node.membership() == NodeState.Membership.ONLINE && !node.maintenance())
        .filter(node -> FailedProbes.find(node.resources(), id) == null)
        .anyMatch(node -> node.resource(id).phase() == ResourceState.Phase.UNKNOWN);
  }

  /** Returns whether nothing is under way, and the scheduler has nothing more to do. */
  static boolean isAtRest(ClusterView view) {
    return view.cib().nodes().values().stream()
            .flatMap(node -> node.resources().values().stream())
            .map(state -> state.promotion().stage())
            .noneMatch(stage ->
                stage == Stage.PROMOTING || stage == Stage.DEMOTING || stage == Stage.UNKNOWN)
        && view.observed().activities().values().stream()
            .flatMap(List::stream)
            .noneMatch(Activities::isUnderWay)
        && view.forecast().actions().isEmpty();
  }

  /** Returns whether these resources or shards are where and what they are going to stay. */
  static boolean areSettled(ClusterView view, Collection<String> ids) {
    Set<String> names = Set.copyOf(ids);
    return names.isEmpty()
        || (names.stream()
                .flatMap(name -> of(view, name).stream())
                .noneMatch(Activities::isUnderWay)
            && !awaitsStart(view, names)
            && started(view.cib(), names).equals(started(view.atRest(), names)));
  }

  /** This takes one decision, whereas finding the state at rest takes several. */
  private static boolean awaitsStart(ClusterView view, Set<String> names) {
    return view.play(view.cib()).iterator().next().transition().actions().stream()
        .anyMatch(action ->
            action instanceof ResourceAction start
                && start.operation() == Operation.START
                && InstanceName.isOfAny(start.resource(), names));
  }

  private static Set<List<Object>> started(Cib cib, Set<String> names) {
    Set<List<Object>> places = new HashSet<>();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((id, state) -> {
            if (state.phase() == ResourceState.Phase.STARTED && InstanceName.isOfAny(id, names)) {
              places.add(List.of(id, node.name(), isPromoted(state)));
            }
          });
    }
    return places;
  }

  /**
   * Returns whether the cluster has a DC and knows the state of each node. Otherwise, as just after
   * an outage of the store, it proves nothing that a resource has no place.
   */
  static boolean isSteady(ClusterView view) {
    ClusterStatus.Dc dc = view.observed().dc();
    return dc != null
        && dc.member()
        && view.cib().nodes().values().stream()
            .map(NodeState::membership)
            .allMatch(
                it -> it == NodeState.Membership.ONLINE || it == NodeState.Membership.OFFLINE);
  }

  /** Returns the words for a failed start of a resource, in brackets; empty if there is none. */
  static String failedStart(ClusterView view, String resource) {
    return failures(view, resource).stream()
        .filter(one -> one.operation() == Operation.START)
        .map(one -> " (its start failed on %s: %s)".formatted(one.node(), one.reason()))
        .findFirst()
        .orElse("");
  }

  private static boolean isUnderWay(Activity activity) {
    return activity.phase() == Phase.STARTING
        || activity.phase() == Phase.STOPPING
        || activity.phase() == Phase.UNKNOWN;
  }

  static List<FailedOperation> failures(ClusterView view, String resource) {
    return view.observed().failures().stream()
        .filter(failure -> InstanceName.isOf(failure.resource(), resource))
        .toList();
  }

  /** Returns a line for each activity and each failure of these resources. */
  static Map<Object, String> progress(ClusterView view, Collection<String> resources) {
    Map<Object, String> lines = new LinkedHashMap<>();
    for (String resource : resources) {
      for (Map.Entry<String, List<Activity>> instance :
          view.observed().activitiesOf(resource).entrySet()) {
        String id = instance.getKey();
        for (Activity activity : instance.getValue()) {
          boolean hasRole = activity.phase() == Phase.STARTED && activity.role() != Role.STARTED;
          String state = hasRole ? word(activity.role()) : word(activity.phase());
          // A change of the role passes through several tokens, which are no news.
          lines.put(
              hasRole
                  ? List.of(id, activity.node(), state, Optional.ofNullable(activity.since()))
                  : List.of(id, activity),
              "%s: %s on %s".formatted(id, state, activity.node()));
        }
      }
      lines.putAll(lines(failures(view, resource)));
    }
    return lines;
  }

  /**
   * Returns whether a move or switchover of {@code resource} to {@code node} should wait for a
   * replica on that node to restart. That is the case if the command moves a primary, and the
   * replica that would take over is about to restart after a failed health check.
   *
   * <p>This is common when an administrator replaces a failing primary. The replica's health check
   * may depend on that primary, so the replica keeps failing and runs only briefly between
   * restarts.
   */
  static boolean awaitsReplica(ClusterView view, String resource, @Nullable String node) {
    NodeState target = node == null ? null : view.cib().nodes().get(node);
    if (target == null || target.membership() != NodeState.Membership.ONLINE) {
      return false;
    }
    Set<String> members = Primaries.movedBy(resource, view.cib());
    List<ResourceState> copy = members.stream().map(target::resource).toList();
    if (copy.stream().allMatch(member -> member.phase() == ResourceState.Phase.STARTED)
        || copy.stream()
            .map(ResourceState::failure)
            .noneMatch(last -> last != null && last.operation() == Operation.MONITOR)) {
      return false;
    }
    // Simulate whether the replica would really restart. It would not if the node is in standby, or
    // if the service is disabled or banned.
    SortedMap<String, NodeState> nodes = new TreeMap<>(view.cib().nodes());
    nodes.put(target.name(), MovedAvoidances.retried(target, members));
    NodeState later = view.atRest(view.cib().withNodes(nodes)).nodes().get(target.name());
    return later != null
        && members.stream()
            .allMatch(id -> later.resource(id).phase() == ResourceState.Phase.STARTED);
  }

  static Map<Object, String> lines(List<FailedOperation> failures) {
    Map<Object, String> lines = new LinkedHashMap<>();
    for (FailedOperation failure : failures) {
      lines.put(
          failure,
          "%s: %s failed on %s: %s"
              .formatted(
                  failure.resource(), word(failure.operation()), failure.node(), failure.reason()));
    }
    return lines;
  }

  /**
   * Only an administrator can end a block, so there is nothing to wait for. A block that halts its
   * JVM ends with that JVM.
   */
  static void requireNotBlocked(ClusterView view, String resource) {
    for (Activity activity : of(view, resource)) {
      NodeState node = view.cib().nodes().get(activity.node());
      if (activity.phase() == Phase.BLOCKED
          && activity.confirmed()
          && (node == null
              || node.resources().values().stream().noneMatch(ResourceState::haltsItsNode))) {
        throw new HaException(
            "%s is blocked because it failed to stop on %s; see pk status, then run pk resource cleanup %s"
                .formatted(resource, activity.node(), resource));
      }
    }
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
