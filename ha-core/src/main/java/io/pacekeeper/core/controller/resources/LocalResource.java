package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of one resource or instance on this node: its phase, its orders, and the operation that
 * is running.
 */
public final class LocalResource {
  /**
   * An operation that has not returned.
   *
   * @param monitor the index of the monitor, {@link #BY_HAND} for one that was asked for, -1 for
   *     every other operation
   * @param callback what is called in place of the usual method, or null
   */
  record Run(
      long id,
      Operation operation,
      int monitor,
      long begunNanos,
      long deadlineNanos,
      @Nullable Callback callback) {}

  /** The index of a monitor that an administrator asked for. */
  static final int BY_HAND = -2;

  /** An operation that an administrator asked for, and the id of the request. */
  record Asked(String request, Operation operation) {}

  /** The name in orders and reports. */
  final String id;

  /** The id of the resource. */
  public final String resource;

  /**
   * STOPPED, STARTED, FAILED or BLOCKED. The other phases follow from the orders and the running
   * operation.
   */
  Phase phase = Phase.STOPPED;

  long token;

  /** Since when the resource is active; null if it is not. */
  @Nullable Instant since;

  /** The same until its stop begins or it fails, when the run goes into the log. */
  @Nullable Instant runsSince;

  /** When that was, until a stop has succeeded. */
  @Nullable Instant unsureSince;

  /** Whether a stop has failed since then. */
  boolean stopHasFailed;

  /** Since when the resource is reserved for this node, which left; null if it is not. */
  @Nullable Instant lockedSince;

  /** Whether the resource is reserved for this node when the running stop has succeeded. */
  boolean stopLocks;

  int failcount;
  @Nullable Failure failure;

  /** When it failed last. */
  long failedNanos;

  /** When its last start or promotion began. */
  long begunNanos;

  /** How often in a row it has failed soon after its start or promotion. */
  int soonFailed;

  /** How many starts have failed in a row. */
  int failedStarts;

  /** When the failure of the last start was forgotten; null if it was not. */
  @Nullable Long forgottenNanos;

  /** Whether a start has failed again soon after that. */
  boolean relapsed;

  /** When it may be started or promoted again after such failures. */
  long startAtNanos;

  /** Whether an ordered start or promotion waits for that. */
  boolean delayed;

  /**
   * Whether the resource is or may be promoted: from the start of a promotion until a demotion or
   * stop has succeeded.
   */
  public boolean promoted;

  /** The token of the last promotion. */
  long promotionToken;

  /** The promotion score that the service has set since its start, or null. */
  @Nullable Integer promotionScore;

  /**
   * Whether that score is from before an ordered restart. It counts until the start has ended, so
   * that the DC does not promote another instance meanwhile.
   */
  boolean scoreIsFormer;

  @Nullable OrderedAction start;
  @Nullable OrderedAction stop;
  @Nullable OrderedAction promote;
  @Nullable OrderedAction demote;

  /**
   * The token of the newest order of each operation that was started or dropped, so that each order
   * runs once.
   */
  long startUsed;

  long stopUsed;
  long promoteUsed;
  long demoteUsed;

  /** The token of the newest start that was dropped, so that nothing may wait for it. */
  long startGivenUp;

  /** The newest stop or demotion that has interrupted an operation or asked for the state. */
  private long endBegun;

  /** The tokens of the newest stop and demotion that are done. */
  long stopDone;

  long demoteDone;

  @Nullable Run run;

  /** Whether the running operation has timed out and was interrupted. */
  boolean overdue;

  /**
   * Whether the running operation has called {@code System.exit}: it never returns, and the
   * resource counts as active until the JVM is gone.
   */
  boolean exits;

  /** The failure that the service reported before its start returned, or null. */
  @Nullable String failedEarly;

  /** Why this node stops the resource, whatever its orders say; null if it does not. */
  @Nullable String stopReason;

  /** Why this node demotes the resource, whatever its orders say; null if it does not. */
  @Nullable String demoteReason;

  /** Since when a stop or demotion has waited for the interrupted operation; null if none does. */
  @Nullable Long stopBlockedSince;

  /** The operation that an administrator asked for and that has no result yet, or null. */
  @Nullable Asked asked;

  /**
   * Counts starts, promotions and demotions. A monitor of an earlier activation or role is not run.
   */
  int activation;

  /** The newest definition if an external agent runs the resource, and otherwise null. */
  @Nullable ResourceDefinition external;

  /** The agent and parameters of the last probe or reload; null if a probe is due. */
  @Nullable AgentDefinition probed;

  /** Whether the phase is FAILED only because new parameters need a restart. */
  boolean outdated;

  /** Whether the last probe found the agent and what it needs. */
  boolean installed;

  /** The last probe if it could not tell whether the resource runs, and otherwise null. */
  @Nullable FailedProbe failedProbe;

  public LocalResource(String id) {
    this.id = id;
    this.resource = InstanceName.resource(id);
  }

  boolean isPossiblyActive() {
    return phase != Phase.STOPPED || run != null;
  }

  /** Returns whether an order or operation will still change the state. */
  boolean isOutstanding() {
    return start != null
        || stop != null
        || promote != null
        || demote != null
        || (stopReason != null && isPossiblyActive() && phase != Phase.BLOCKED)
        || (demoteReason != null && promoted && phase != Phase.BLOCKED)
        || isChanging();
  }

  /** Returns whether an operation is running that changes the state. */
  boolean isChanging() {
    return run != null && run.operation() != Operation.MONITOR;
  }

  /** Returns whether the resource is to be stopped. */
  boolean isToStop() {
    return stop != null || stopReason != null;
  }

  /** Returns whether the resource is to be stopped or demoted. */
  boolean isToEnd() {
    return isToStop() || demote != null || demoteReason != null;
  }

  /** Returns whether a start or promotion waits because the resource has failed soon too often. */
  boolean isDelayed() {
    return delayed && run == null && !isToEnd() && (start != null || promote != null);
  }

  /** Returns whether a start is all that is left to do, and nothing but a thread is missing. */
  boolean onlyWaitsToStart() {
    return start != null
        && run == null
        && phase == Phase.STOPPED
        && soonFailed == 0
        && !delayed
        && promote == null
        && !isToEnd()
        && start.after().isEmpty();
  }

  /** Returns the same for a stop. */
  boolean onlyWaitsToStop() {
    boolean free = stop == null ? stopReason != null : stop.after().isEmpty() && !stop.migrates();
    return free
        && run == null
        && phase == Phase.STARTED
        && external == null
        && !promoted
        && start == null
        && promote == null
        && demote == null
        && demoteReason == null;
  }

  /** Returns the state for the report. */
  ResourceState state() {
    ResourceState state = currentState();
    if (outdated && state.phase() == Phase.FAILED) {
      return state.asOutdated();
    }
    return isDelayed() ? state.withDelay() : state;
  }

  private ResourceState currentState() {
    PromotionState promotion = promotion();
    if (phase == Phase.BLOCKED) {
      return new ResourceState(Phase.BLOCKED, token, failcount, failure, since, promotion);
    }
    if (isPossiblyActive() && (isToStop() || isStopping())) {
      return new ResourceState(Phase.STOPPING, token, failcount, failure, since, promotion);
    }
    if (isStarting()) {
      return new ResourceState(Phase.STARTING, token, failcount, failure, null, promotion);
    }
    if (phase == Phase.STOPPED && start != null) {
      return new ResourceState(Phase.STARTING, start.token(), failcount, failure, null, promotion);
    }
    return new ResourceState(phase, token, failcount, failure, since, promotion, lockedSince);
  }

  private PromotionState promotion() {
    if (promoted) {
      Stage stage =
          isDemoting() || demote != null || demoteReason != null
              ? Stage.DEMOTING
              : isRunning(Operation.PROMOTE) ? Stage.PROMOTING : Stage.PROMOTED;
      return new PromotionState(stage, promotionToken, promotionScore);
    }
    return promote != null
        ? new PromotionState(Stage.PROMOTING, promote.token(), promotionScore)
        : new PromotionState(Stage.UNPROMOTED, promotionToken, promotionScore);
  }

  boolean isStarting() {
    return isRunning(Operation.START);
  }

  /** Returns whether the resource is being asked for its state, and its stop can wait for that. */
  boolean isHandingOver() {
    return run != null && run.callback() instanceof Callback.MigrateTo && stopReason == null;
  }

  boolean isStopping() {
    return isRunning(Operation.STOP);
  }

  boolean isDemoting() {
    return isRunning(Operation.DEMOTE);
  }

  private boolean isRunning(Operation operation) {
    return run != null && run.operation() == operation;
  }

  /**
   * Returns whether a failed start does not count any more, but other nodes are still preferred.
   */
  boolean isAvoided() {
    return failcount == 0 && failure != null && failure.retry() != null;
  }

  /** A start has succeeded, or an administrator has cleaned up. */
  void forgetFailedStarts() {
    failedStarts = 0;
    forgottenNanos = null;
    relapsed = false;
  }

  /** Returns whether the report can leave this resource out. */
  boolean isForgettable() {
    return phase == Phase.STOPPED
        && run == null
        && start == null
        && promote == null
        && failcount == 0
        && failure == null
        && lockedSince == null;
  }

  /** The resource has been stopped. */
  void stopped() {
    outdated = false;
    phase = Phase.STOPPED;
    since = null;
    stopDone = stopUsed;
    demoteDone = demoteUsed;
    stopReason = null;
    demoteReason = null;
    promoted = false;
    scoreIsFormer = start != null;
    if (!scoreIsFormer) {
      promotionScore = null;
    }
  }

  /** The start has ended, or will not take place. */
  void forgetFormerScore() {
    if (scoreIsFormer) {
      scoreIsFormer = false;
      promotionScore = null;
    }
  }

  /** Drops orders that have not begun. Returns whether that changes the report. */
  boolean drop() {
    boolean tells = start != null || promote != null;
    dropStart();
    dropPromotion();
    // The caller stops or demotes the resource itself.
    stop = null;
    demote = null;
    return tells;
  }

  void dropStart() {
    if (start != null) {
      startUsed = Math.max(startUsed, start.token());
      startGivenUp = start.token();
      start = null;
      forgetFormerScore();
    }
  }

  void dropPromotion() {
    if (promote != null) {
      promoteUsed = Math.max(promoteUsed, promote.token());
      promote = null;
    }
  }

  void dropStop() {
    if (stop != null) {
      stopUsed = stop.token();
      stop = null;
    }
  }

  void dropDemotion() {
    if (demote != null) {
      demoteUsed = demote.token();
      demote = null;
    }
  }

  /** The ordered stop or demotion has affected the service, so it has to be carried out. */
  void beginToEnd() {
    endBegun = Math.max(stop == null ? 0 : stop.token(), demote == null ? 0 : demote.token());
  }

  boolean hasBegunToEnd(@Nullable OrderedAction action) {
    return action != null && action.token() <= endBegun;
  }
}
