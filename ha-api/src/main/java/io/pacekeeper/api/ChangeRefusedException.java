package io.pacekeeper.api;

/**
 * A change of the cluster was refused, and nothing was changed. The message says why, and what
 * would help.
 *
 * @see io.pacekeeper.api.admin.ClusterAdmin
 */
public final class ChangeRefusedException extends HaException {
  private static final long serialVersionUID = 1;

  /** Why a change was refused. Later versions may add reasons. */
  public enum Reason {
    /** A value is not valid in any cluster, such as a negative duration. */
    INVALID,
    /** The cluster has no resource, node or ticket of that name. */
    UNKNOWN_NAME,
    /** The change is not possible in the current state of the cluster. */
    NOT_POSSIBLE,
    /** The store does not accept the change, usually because the caller lacks a role. */
    NOT_ALLOWED
  }

  private final Reason reason;
  private final String obstacle;

  public ChangeRefusedException(Reason reason, String message) {
    this(reason, message, message);
  }

  /** Creates a refusal whose message says more than what stands in the way. */
  public ChangeRefusedException(Reason reason, String message, String obstacle) {
    super(message);
    this.reason = reason;
    this.obstacle = obstacle;
  }

  /** Returns what stands in the way of the change, and what would help. */
  public String obstacle() {
    return obstacle;
  }

  /** Returns why it was refused. */
  public Reason reason() {
    return reason;
  }
}
