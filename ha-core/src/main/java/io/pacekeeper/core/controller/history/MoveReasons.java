package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why resources have moved. When a resource is started on another node, the scheduler
 * only knows that it is inactive; why it was stopped was decided earlier, and is remembered here.
 */
final class MoveReasons {
  private final Documents documents;
  private final Map<String, Stop> stops = new HashMap<>();

  /** Why each resource was last started, for the case that this start fails. */
  private final Map<String, String> starts = new HashMap<>();

  private Map<String, NodeFacts> facts = Map.of();

  /**
   * Why something is ordered.
   *
   * @param cause what kind of reason it is, if the resource moves
   */
  record Reason(String text, MoveCause cause) {}

  /**
   * A stop that no start has followed yet.
   *
   * @param settings the last transaction that had changed the configuration or the directives
   */
  private record Stop(Reason reason, long settings) {}

  MoveReasons(Documents documents) {
    this.documents = documents;
  }

  /** Takes in the state of all nodes. */
  void look(Map<String, NodeFacts> nodes) {
    facts = new HashMap<>(nodes);
  }

  /** Forgets the resources that are not among these. */
  void retain(Set<String> resources) {
    stops.keySet().removeIf(name -> !resources.contains(InstanceName.resource(name)));
    starts.keySet().removeIf(name -> !resources.contains(InstanceName.resource(name)));
  }

  /**
   * Returns why an action is ordered; for a start, why the resource has left the node where it was.
   *
   * @param node where it is ordered
   * @param home where it was active before, or null if that is not known
   */
  Reason of(String node, OrderedAction action, @Nullable String home) {
    String resource = action.resource();
    if (action.operation() == Operation.START) {
      Reason reason = ofStart(action, home);
      starts.put(resource, reason.text());
      return reason;
    }
    MoveCause cause = cause(node, resource);
    // To clean up after a failed start elsewhere is not why it has left its home.
    boolean elsewhere = cause == MoveCause.FAILURE && home != null && !home.equals(node);
    Reason reason =
        new Reason(
            elsewhere ? starts.getOrDefault(resource, action.reason()) : action.reason(), cause);
    stops.put(resource, new Stop(reason, settings()));
    return reason;
  }

  private Reason ofStart(OrderedAction action, @Nullable String home) {
    Stop stop = stops.remove(action.resource());
    if (stop != null) {
      Reason reason = stop.reason();
      // A later command, such as a resume, may have taken back the reason of the stop.
      return reason.cause() == MoveCause.PLACEMENT && stop.settings() != settings()
          ? new Reason("it starts again after a stop (" + reason.text() + ")", reason.cause())
          : reason;
    }
    if (home == null) {
      return new Reason(action.reason(), MoveCause.PLACEMENT);
    }
    NodeFacts there = facts.get(home);
    Membership membership = there == null ? Membership.OFFLINE : there.membership();
    LeaseDocument lease = documents.get(DocumentKey.lease(home), LeaseDocument.class);
    if (lease != null && lease.state() == LeaseDocument.State.RELEASED) {
      return new Reason(home + " has left", MoveCause.NODE_LEFT);
    }
    if (membership != Membership.ONLINE && membership != Membership.PENDING) {
      return new Reason(home + " was lost", MoveCause.NODE_LOST);
    }
    // The node has stopped it by itself, or for an earlier DC.
    MoveCause cause = cause(home, action.resource());
    if (!action.reason().equals(OrderedAction.INACTIVE)) {
      return new Reason(action.reason(), cause);
    }
    return new Reason(
        cause == MoveCause.NODE_LEFT ? home + " is leaving" : "it has stopped on " + home, cause);
  }

  private long settings() {
    return Stream.of(DocumentKey.CONFIG, DocumentKey.DIRECTIVES)
        .flatMap(key -> Stream.ofNullable(documents.get(key)))
        .mapToLong(Stored::modified)
        .max()
        .orElse(0);
  }

  /** Returns why a resource would leave a node that is a member. */
  private MoveCause cause(String node, String resource) {
    NodeFacts there = facts.get(node);
    ResourceState state = there == null ? null : there.resources().get(resource);
    if (state != null && state.failure() != null && state.phase() != ResourceState.Phase.STARTED) {
      return MoveCause.FAILURE;
    }
    return there != null && there.leaving() ? MoveCause.NODE_LEFT : MoveCause.PLACEMENT;
  }
}
