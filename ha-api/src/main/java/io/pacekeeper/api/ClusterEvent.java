package io.pacekeeper.api;

import io.pacekeeper.api.internal.FailureBan;
import io.pacekeeper.api.status.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event in a cluster, as one node sees it. A {@link ClusterListener} receives it.
 *
 * <pre>{@code
 * node.addListener(event -> {
 *   if (event instanceof ClusterEvent.OperationFailed failed) {
 *     alarm(failed.resource(), failed.reason());
 *   }
 * });
 * }</pre>
 */
public sealed interface ClusterEvent {
  /** Returns the event as one line of text, such as {@code node2 is online}. */
  String describe();

  /** This node has joined the cluster. */
  record Joined(String node, String incarnation) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " joined, incarnation " + incarnation;
    }
  }

  /** This node has begun to leave the cluster. */
  record Leaving(String node, String plan) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is leaving: " + plan;
    }
  }

  /**
   * A callback of a resource has called {@code System.exit}, so the callback will never return.
   * This node has stopped everything else, and lets its JVM end.
   */
  record Exiting(String node, String resource) implements ClusterEvent {
    @Override
    public String describe() {
      return node
          + " lets its JVM end: a callback of "
          + resource
          + " has called System.exit, and everything else has stopped";
    }
  }

  /** This node has left the cluster. */
  record Left(String node, String reason) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " left: " + reason;
    }
  }

  /**
   * This node has not joined yet. It keeps trying, or waits for an administrator.
   *
   * @param promised how much longer the node must wait, if the wait ends by itself: for the lease
   *     of its previous incarnation, the promises of peers, the leases of an older release, or the
   *     call of a fencing device. Otherwise zero.
   */
  record JoinDelayed(String node, String reason, Duration promised) implements ClusterEvent {
    /** Creates the event of a node that waits for no promises. */
    public JoinDelayed(String node, String reason) {
      this(node, reason, Duration.ZERO);
    }

    @Override
    public String describe() {
      return node + " waits to join: " + reason;
    }
  }

  /** This node cannot join, for example because another running JVM uses its name. */
  record JoinRefused(String node, String reason) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " cannot join: " + reason;
    }
  }

  /** Another node has joined the cluster. */
  record NodeOnline(String node) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is online";
    }
  }

  /**
   * The cluster has lost contact with a node. Its resources start elsewhere when it is confirmed
   * dead.
   */
  record NodeUnclean(String node, String reason) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is unclean: " + reason;
    }
  }

  /** Another node has left the cluster, with all of its resources stopped. */
  record NodeOffline(String node) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is offline: it has left";
    }
  }

  /** A node is confirmed dead or has lost its lease, so that its resources can start elsewhere. */
  record NodeFenced(String node, String incarnation, String by) implements ClusterEvent {
    /** The value of {@link #by} if only the lease has ended. The run of a job may still go on. */
    public static final String BY_LEASE = "its lease, which ended";

    @Override
    public String describe() {
      String what = BY_LEASE.equals(by) ? " has lost its lease" : " is confirmed dead by " + by;
      return node + what + ", incarnation " + incarnation;
    }
  }

  /** This node, as the DC, has asked fencing devices to fence a node. */
  record FencingRequested(String node, String incarnation, String action, String reason)
      implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is to be fenced (" + action + "), incarnation " + incarnation + ": " + reason;
    }
  }

  /**
   * A fencing device has failed to fence a node, or to switch its host on again. Only the DC
   * receives this event.
   */
  record FencingAttemptFailed(String node, String device, String action, String reason)
      implements ClusterEvent {
    @Override
    public String describe() {
      return action.equals("on")
          ? "the host of " + node + " was not switched on by " + device + ": " + reason
          : node + " was not fenced by " + device + " (" + action + "): " + reason;
    }
  }

  /** All fencing devices have failed to fence a node. The DC tries them again after a pause. */
  record FencingFailed(String node, String reason, Duration pause) implements ClusterEvent {
    @Override
    public String describe() {
      return node
          + " could not be fenced: "
          + reason
          + "; tried again in "
          + pause.toMillis()
          + " ms";
    }
  }

  /** A fencing device has become usable or unusable from this node. */
  record FencingDeviceChanged(String node, String device, boolean usable, String reason)
      implements ClusterEvent {
    @Override
    public String describe() {
      return device + (usable ? " can" : " cannot") + " be used from " + node + ": " + reason;
    }
  }

  /** A node has become the DC. */
  record DcElected(String node, long term) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is DC, term " + term;
    }
  }

  /** This node, as the DC, has ordered the actions of a transition. */
  record TransitionOrdered(String number, int actions, String summary) implements ClusterEvent {
    @Override
    public String describe() {
      return "transition "
          + number
          + ": "
          + actions
          + (actions == 1 ? " action: " : " actions: ")
          + summary;
    }
  }

  /** Why resources move to another node. */
  enum MoveCause {
    /** The node where they were active was lost: it is dead or cut off. */
    NODE_LOST,
    /** The node where they were active has left or is leaving. */
    NODE_LEFT,
    /** They have failed, or a resource that has to run on the same node has. */
    FAILURE,
    /** Another node suits them better, because of a request, a score, a constraint or a release. */
    PLACEMENT
  }

  /**
   * This node, as the DC, has ordered the start of resources on a node other than the one where
   * they were active before. After a {@linkplain MoveCause#FAILURE failure}, this event is sent
   * only when that start has succeeded.
   *
   * @param reason the reason, as text for people
   */
  record ResourcesMoved(
      List<String> resources, String from, String to, MoveCause cause, String reason)
      implements ClusterEvent {
    private static final int NAMED = 5;

    public ResourcesMoved {
      resources = List.copyOf(resources);
    }

    @Override
    public String describe() {
      int more = resources.size() - NAMED;
      return String.join(", ", resources.subList(0, Math.min(NAMED, resources.size())))
          + (more > 0 ? " and " + more + " more" : "")
          + (resources.size() == 1 ? " moves from " : " move from ")
          + from
          + " to "
          + to
          + ": "
          + reason;
    }
  }

  /** A resource has started on this node. */
  record ResourceStarted(String node, String resource, long fencingToken, Duration took)
      implements ClusterEvent {
    @Override
    public String describe() {
      return resource
          + " started on "
          + node
          + ", token "
          + fencingToken
          + ", in "
          + took.toMillis()
          + " ms";
    }
  }

  /** A resource has stopped on this node. */
  record ResourceStopped(String node, String resource, Duration took) implements ClusterEvent {
    @Override
    public String describe() {
      return resource + " stopped on " + node + ", in " + took.toMillis() + " ms";
    }
  }

  /** An instance of a resource was promoted on this node. */
  record ResourcePromoted(String node, String resource, long fencingToken, Duration took)
      implements ClusterEvent {
    @Override
    public String describe() {
      return resource
          + " promoted on "
          + node
          + ", token "
          + fencingToken
          + ", in "
          + took.toMillis()
          + " ms";
    }
  }

  /** An instance of a resource was demoted on this node. */
  record ResourceDemoted(String node, String resource, Duration took) implements ClusterEvent {
    @Override
    public String describe() {
      return resource + " demoted on " + node + ", in " + took.toMillis() + " ms";
    }
  }

  /**
   * An operation of a resource failed on this node.
   *
   * @param timedOut whether it has failed by taking longer than its timeout
   */
  record OperationFailed(
      String node,
      String resource,
      Operation operation,
      int failcount,
      String reason,
      boolean timedOut)
      implements ClusterEvent {
    /** Creates a failure that is not a timeout. */
    public OperationFailed(
        String node, String resource, Operation operation, int failcount, String reason) {
      this(node, resource, operation, failcount, reason, false);
    }

    /** Ignores {@link #timedOut}, so that a test need not set it in the event that it expects. */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof OperationFailed that
          && node.equals(that.node)
          && resource.equals(that.resource)
          && operation == that.operation
          && failcount == that.failcount
          && reason.equals(that.reason);
    }

    @Override
    public int hashCode() {
      return Objects.hash(node, resource, operation, failcount, reason);
    }

    @Override
    public String describe() {
      return resource
          + " failed on "
          + node
          + ": "
          + operation.name().toLowerCase(Locale.ROOT)
          + ": "
          + reason
          + " ("
          + FailureBan.effect(reason, failcount)
          + ")";
    }
  }

  /**
   * A run of a job has failed with no attempt left, or a crash or a stop has left its due time
   * open. Only the job's node receives this event, which after a crash is its next node. If a node
   * is lost at that moment, the event can be missing or come twice.
   *
   * @param error what the last attempt threw, or why it ended, in at most 200 characters
   * @param timedOut whether the last attempt took longer than the job's timeout
   */
  record JobFailed(String node, String job, Instant dueTime, String error, boolean timedOut)
      implements ClusterEvent {
    @Override
    public String describe() {
      return "job " + job + " failed for " + dueTime + ": " + error;
    }
  }

  /**
   * This node has lost its connection to the cluster's store. Its resources stay active while the
   * lease lasts.
   */
  record ConnectionLost(String node, Duration remaining) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " lost its connection, its lease ends in " + remaining.toMillis() + " ms";
    }
  }

  /** This node is connected to the cluster's store again. */
  record ConnectionRestored(String node) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " is connected again";
    }
  }

  /** The lease is about to expire or has expired, so this node stops its resources. */
  record LeaseEnding(String node, String reason) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " stops the resources that may run only once: " + reason;
    }
  }

  /** A document in the cluster's store is missing or damaged. */
  record DocumentUnreadable(String path, String problem) implements ClusterEvent {
    @Override
    public String describe() {
      return path + " cannot be read: " + problem;
    }
  }

  /**
   * A warning for the administrator, from this node. Later versions may reword its text, but keep
   * its kind.
   */
  record Warned(String node, String warning, Warning.Kind kind) implements ClusterEvent {
    /** Creates a warning of no particular kind. */
    public Warned(String node, String warning) {
      this(node, warning, Warning.Kind.OTHER);
    }

    /**
     * Compares only the node and the text, so that a test need not set the kind in the event that
     * it expects.
     */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Warned that && node.equals(that.node) && warning.equals(that.warning);
    }

    @Override
    public int hashCode() {
      return Objects.hash(node, warning);
    }

    @Override
    public String describe() {
      return node + ": " + warning;
    }
  }

  /** This node is about to halt its JVM. */
  record Halting(String node, String reason) implements ClusterEvent {
    @Override
    public String describe() {
      return node + " halts its JVM: " + reason;
    }
  }
}
