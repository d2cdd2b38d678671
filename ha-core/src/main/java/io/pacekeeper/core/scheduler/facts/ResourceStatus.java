package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.explain.Remedy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a resource is active, and which of its failures count.
 *
 * @param active where it is or could be active on online nodes, which can stop it
 * @param unclean the nodes on which it could be active, and which are not confirmed dead
 * @param failures its failures that count, by node
 * @param hold why it is left alone, or null if the cluster manages it
 * @param stopped the failure that stops it on all nodes, or null
 * @param lock the node that it is locked to, or null
 */
public record ResourceStatus(
    List<Place> active,
    List<Unclean> unclean,
    List<NodeFailures> failures,
    @Nullable Hold hold,
    @Nullable NodeFailures stopped,
    @Nullable Lock lock) {

  /** A resource that is inactive everywhere and never failed. */
  public static final ResourceStatus INACTIVE =
      new ResourceStatus(List.of(), List.of(), List.of(), null, null, null);

  /**
   * A node on which the resource, or an instance of it, is or could be active.
   *
   * @param name how orders and reports name it
   * @param certainty how much is known of it
   */
  public record Place(
      String name,
      int node,
      Phase phase,
      @Nullable Failure failure,
      PromotionState promotion,
      Certainty certainty) {
    /** Returns a place that no node has reported. */
    static Place supposed(String name, int node, boolean promoted) {
      PromotionState role =
          promoted ? PromotionState.NONE.with(PromotionState.Stage.UNKNOWN) : PromotionState.NONE;
      return new Place(name, node, Phase.UNKNOWN, null, role, Certainty.UNANSWERED);
    }

    /** Returns whether it is promoted or being promoted. */
    public boolean isPromoted() {
      return promotion.stage().isPossiblyPromoted();
    }

    /** Returns whether it could be promoted, whatever was ordered. */
    public boolean isPossiblyPromoted() {
      return isPromoted() || certainty == Certainty.NONE;
    }

    /** Returns whether a failure of this operation still has an effect. */
    public boolean isFailedBy(Operation operation) {
      return isFailed() && failure != null && failure.operation() == operation;
    }

    /** Returns whether its demotion has failed, so that only a stop can end its role. */
    public boolean hasFailedToDemote() {
      return promotion.stage() == PromotionState.Stage.PROMOTED && isFailedBy(Operation.DEMOTE);
    }

    /** Returns whether it has to be stopped because of a failure. */
    public boolean isFailed() {
      return phase == Phase.FAILED || phase == Phase.STOPPING;
    }

    /** Returns whether its failure requires only a demotion. */
    public boolean isToBeDemoted() {
      return isPromoted()
          && phase == Phase.FAILED
          && failure != null
          && failure.isMendedByDemotion();
    }

    /** Returns whether a start was ordered and has not succeeded yet. */
    public boolean isStarting() {
      return phase == Phase.STARTING || phase == Phase.UNKNOWN;
    }
  }

  /** How certain the state on a node is. */
  public enum Certainty {
    /** The node's last report is valid, or the state is changing from it. */
    KNOWN,
    /** An action was ordered, and the node has not reported whether it has begun. */
    UNANSWERED,
    /** Nothing is known: it could be active and promoted. */
    NONE
  }

  /**
   * An unclean node on which the resource, or an instance of it, could be active.
   *
   * @param promoted whether it could be promoted there
   */
  public record Unclean(String name, int node, boolean promoted) {}

  /** The failures of the resource, or of an instance, on a node, as far as they count. */
  public record NodeFailures(String name, int node, int failcount, @Nullable Failure failure) {
    /** Returns whether the failure stops the resource on all nodes. */
    public boolean stops() {
      return failure != null && failure.onFail() == OnFail.STOP;
    }
  }

  /** A node that left or is leaving, and to which the resource is locked. */
  public record Lock(int node, Instant since) {}

  /**
   * Why a resource is left alone.
   *
   * @param node where it is assumed to run, or -1 for nowhere
   * @param reason the reason, as a part of a sentence that begins with the resource
   * @param remedy what would end it
   * @param unsure whether the resource's state is unknown
   */
  public record Hold(int node, String reason, Remedy remedy, boolean unsure) {
    public Hold(int node, String reason, Remedy remedy) {
      this(node, reason, remedy, false);
    }

    public Hold(int node, String reason, String remedy) {
      this(node, reason, new Remedy.Text(remedy));
    }
  }

  /** Returns this status with a reason to leave the resource alone. */
  ResourceStatus with(Hold because) {
    return new ResourceStatus(active, unclean, failures, because, stopped, lock);
  }

  /** Returns whether its place or role is unknown. */
  public boolean isUnsure() {
    return hold != null && hold.unsure();
  }

  /** Returns the node that it runs on, the first if there are several, or -1. */
  public int currentNode() {
    return active.isEmpty() ? -1 : active.get(0).node();
  }
}
