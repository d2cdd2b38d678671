package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.OrderedAction;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is still to be done with one resource: what the DC has ordered, what this node has decided
 * itself, and what an administrator has asked for.
 *
 * <p>An order is open until it is used: its operation begins, is not needed, or is dropped. An
 * order with the token of a used one, or an older token, never becomes open again.
 */
final class ResourceOrders {
  /** An operation that an administrator asked for, and the id of the request. */
  record Asked(String request, Operation operation) {}

  /** The start and the promotion that were open when new orders arrived. */
  record Withdrawn(@Nullable OrderedAction start, @Nullable OrderedAction promote) {}

  /** The orders for one operation. */
  private static final class Slot {
    private @Nullable OrderedAction open;

    /** The token of the newest order that was used. */
    private long used;

    boolean take(OrderedAction action) {
      boolean news = action.token() > used;
      open = news ? action : open;
      return news;
    }

    void use() {
      if (open != null) {
        used = open.token();
        open = null;
      }
    }

    void drop() {
      if (open != null) {
        used = Math.max(used, open.token());
        open = null;
      }
    }

    /** Removes the open order without using it, so that later orders can repeat it. */
    @Nullable OrderedAction withdraw() {
      OrderedAction former = open;
      open = null;
      return former;
    }

    void dropUnlessRepeated(@Nullable OrderedAction former) {
      if (former != null && (open == null || open.token() != former.token())) {
        used = Math.max(used, former.token());
      }
    }
  }

  private final Promotion promotion;

  // Any of the four can be open together: a restart in the promoted role needs them all.
  private final Slot start = new Slot();
  private final Slot stop = new Slot();
  private final Slot promote = new Slot();
  private final Slot demote = new Slot();

  /** The token of the newest start that was dropped, so that nothing may wait for it. */
  private long startGivenUp;

  /** The newest stop or demotion that has interrupted an operation or asked for the state. */
  private long endBegun;

  /** The token of the newest stop that is done. It lags behind the used one while that runs. */
  private long stopDone;

  /** The token of the newest demotion that is done. A stop that succeeds ends it, too. */
  private long demoteDone;

  /**
   * Why this node stops the resource, whatever the DC orders; null if it does not. The first reason
   * stays until the resource is stopped or blocked.
   */
  private @Nullable String stopReason;

  /**
   * Why this node demotes the resource, whatever the DC orders; null if it does not. The first
   * reason stays until the resource is demoted, stopped or blocked.
   */
  private @Nullable String demoteReason;

  /** Whether the last stop that began reserves the resource for this node. Only an order can. */
  private boolean stopLocks;

  /** The operation that an administrator asked for and that has no result yet, or null. */
  private @Nullable Asked asked;

  ResourceOrders(Promotion promotion) {
    this.promotion = promotion;
  }

  @Nullable OrderedAction start() {
    return start.open;
  }

  @Nullable OrderedAction stop() {
    return stop.open;
  }

  @Nullable OrderedAction promote() {
    return promote.open;
  }

  @Nullable OrderedAction demote() {
    return demote.open;
  }

  @Nullable String stopReason() {
    return stopReason;
  }

  @Nullable String demoteReason() {
    return demoteReason;
  }

  @Nullable Asked asked() {
    return asked;
  }

  boolean stopLocks() {
    return stopLocks;
  }

  /** Returns whether any order of the DC is open. */
  boolean isAnyOpen() {
    return isToBegin() || stop.open != null || demote.open != null;
  }

  /** Returns whether the resource is to be started or promoted. */
  boolean isToBegin() {
    return start.open != null || promote.open != null;
  }

  boolean isToStop() {
    return stop.open != null || stopReason != null;
  }

  boolean isToDemote() {
    return demote.open != null || demoteReason != null;
  }

  /** Returns whether the stop or demotion with this token is done. */
  boolean isDone(Operation operation, long token) {
    return (operation == Operation.STOP && stopDone >= token)
        || (operation == Operation.DEMOTE && demoteDone >= token);
  }

  /** Returns whether the start with this token was dropped. */
  boolean isGivenUp(long token) {
    return startGivenUp >= token;
  }

  boolean hasBegunToEnd(@Nullable OrderedAction action) {
    return action != null && action.token() <= endBegun;
  }

  /** New orders arrive. {@link #take} them, and pass the result to {@link #dropUnlessRepeated}. */
  Withdrawn withdraw() {
    stop.withdraw();
    demote.withdraw();
    return new Withdrawn(start.withdraw(), promote.withdraw());
  }

  /** Opens an order unless it was used. Returns whether it is open. */
  boolean take(OrderedAction action) {
    return switch (action.operation()) {
      case START -> start.take(action);
      case STOP -> stop.take(action);
      case PROMOTE -> promote.take(action);
      case DEMOTE -> demote.take(action);
      case MONITOR -> false; // Nodes monitor by themselves.
    };
  }

  /** The new orders are taken. A start or promotion that they leave out never runs. */
  void dropUnlessRepeated(Withdrawn former) {
    start.dropUnlessRepeated(former.start());
    promote.dropUnlessRepeated(former.promote());
    if (former.start() != null && start.open == null) {
      promotion.forgetFormerScore();
    }
  }

  /** The ordered start begins, or is not needed. Returns its token. */
  long useStart() {
    Objects.requireNonNull(start.open, "start");
    start.use();
    return start.used;
  }

  /** The ordered promotion begins, or is not needed. Returns its token. */
  long usePromotion() {
    Objects.requireNonNull(promote.open, "promotion");
    promote.use();
    return promote.used;
  }

  /** A stop begins, whether it was ordered or not. */
  void beginStop() {
    stopLocks = stopReason == null && stop.open != null && stop.open.locks();
    stop.use();
  }

  /** A demotion begins, whether it was ordered or not. */
  void beginDemotion() {
    demote.use();
  }

  /** The ordered stop or demotion has affected the service, so it has to be carried out. */
  void beginToEnd() {
    endBegun =
        Math.max(
            stop.open == null ? 0 : stop.open.token(),
            demote.open == null ? 0 : demote.open.token());
  }

  /** The resource is stopped already, so its stop is done. */
  void skipStop() {
    stop.use();
    stopDone = stop.used;
    stopReason = null;
  }

  /** The resource is not promoted, so its demotion is done. */
  void skipDemotion() {
    demote.use();
    demoted();
  }

  void stopped() {
    stopDone = stop.used;
    stopReason = null;
    demoted();
  }

  void demoted() {
    demoteDone = demote.used;
    demoteReason = null;
  }

  /** If this node had to demote the resource, only a stop can end the role now. */
  void demotionFailed() {
    if (demoteReason != null) {
      requireStop(demoteReason);
    }
  }

  /** Nothing more is tried after a stop has failed. */
  void stopFailed() {
    dropAll();
    stopReason = null;
    demoteReason = null;
  }

  /** This node decides to stop the resource. Returns whether that is new. */
  boolean requireStop(String reason) {
    boolean news = stopReason == null;
    stopReason = news ? reason : stopReason;
    return news;
  }

  /** This node decides to demote the resource. Returns whether that is new. */
  boolean requireDemotion(String reason) {
    boolean news = demoteReason == null;
    demoteReason = news ? reason : demoteReason;
    return news;
  }

  /** Drops all open orders. Returns whether that changes the report. */
  boolean dropAll() {
    boolean tells = isToBegin();
    dropStart();
    dropPromotion();
    // The caller stops or demotes the resource itself.
    stop.withdraw();
    demote.withdraw();
    return tells;
  }

  void dropStart() {
    if (start.open != null) {
      startGivenUp = start.open.token();
      start.drop();
      promotion.forgetFormerScore();
    }
  }

  void dropPromotion() {
    promote.drop();
  }

  void dropStop() {
    stop.use();
  }

  void dropDemotion() {
    demote.use();
  }

  /** An administrator asks for an operation. */
  void ask(String request, Operation operation) {
    asked = new Asked(request, operation);
  }

  /**
   * An operation has ended. Returns the request that this answers, or null. A failure answers a
   * request for any operation.
   */
  @Nullable Asked answer(Operation operation, boolean failed) {
    Asked answered = asked;
    if (answered == null || (answered.operation() != operation && !failed)) {
      return null;
    }
    asked = null;
    return answered;
  }
}
