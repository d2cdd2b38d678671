package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.PromotionState;
import org.jspecify.annotations.Nullable;

/** The role of one instance on this node, and how much it wants to be promoted. */
final class Promotion {
  /**
   * Whether the resource is or may be promoted: from the start of a promotion until a demotion or
   * stop has succeeded. A stopped resource is never promoted.
   */
  private boolean promoted;

  /** The token of the last promotion, or 0. It outlasts the role, but then permits nothing. */
  private long token;

  /** The promotion score that the service has set since its start, or null. */
  private @Nullable Integer score;

  /**
   * Whether the score is from before an ordered restart. It counts until the start has ended, so
   * that the DC does not promote another instance meanwhile.
   */
  private boolean scoreIsFormer;

  /** The last score that the service has set as a replica, in any run. */
  private @Nullable Integer replicaScore;

  /** Whether it has been promoted, and has set no score as a replica since. */
  private boolean leads;

  /** Whether a command has forbidden the role here since the last promotion. */
  private boolean renounced;

  /** The score when the last start began. The DC may have ordered a promotion for that score. */
  private int scoreBeforeStart;

  /**
   * The highest promotion score that the instance has set as the primary since its last start. It
   * is kept separately, because a demotion may lower the current score.
   */
  private int scoreAsPrimary = Integer.MIN_VALUE;

  boolean isPromoted() {
    return promoted;
  }

  long token() {
    return token;
  }

  @Nullable Integer score() {
    return score;
  }

  @Nullable Integer replicaScore() {
    return replicaScore;
  }

  /** Returns whether it was last the primary, but in an earlier incarnation. */
  boolean wasPrimary() {
    return leads && token == 0;
  }

  /** Takes over what an earlier incarnation knew of the data, but none of its rights. */
  void inherit(Promotion former) {
    replicaScore = former.replicaScore;
    leads = former.leads;
  }

  /** Returns whether the score forbids a promotion. */
  boolean isRefused() {
    return scoreOrDefault() < 0;
  }

  /** Returns whether the score is lower than before the last start. */
  boolean isLoweredByStart() {
    return scoreOrDefault() < scoreBeforeStart;
  }

  private int scoreOrDefault() {
    return score == null ? PromotionState.DEFAULT_SCORE : score;
  }

  boolean isRenounced() {
    return renounced;
  }

  /** A command forbids the role here, so this copy will not be the last primary for long. */
  void renounce() {
    renounced = !promoted;
  }

  /** A start begins. */
  void startBegins() {
    scoreBeforeStart = Math.max(scoreOrDefault(), scoreAsPrimary);
    scoreAsPrimary = Integer.MIN_VALUE;
  }

  /** A promotion begins. */
  void begin(long orderedToken) {
    promoted = true;
    token = orderedToken;
    leads = true;
    renounced = false;
  }

  /** A demotion has succeeded, or the promotion was refused before it ran. */
  void end() {
    promoted = false;
  }

  /** A probe has found the resource active. */
  void found(boolean mayBePromoted, long foundToken) {
    promoted = mayBePromoted;
    token = mayBePromoted ? foundToken : 0;
  }

  /** The resource has stopped. It keeps its score only if a start is ordered. */
  void stopped(boolean restarts) {
    promoted = false;
    scoreIsFormer = restarts;
    if (!restarts) {
      score = null;
    }
  }

  /**
   * The service has set its score. Returns whether that changes the report.
   *
   * @param demoting whether its demotion is running, so that the score is that of a replica
   */
  boolean scored(int next, boolean demoting) {
    boolean news = !Integer.valueOf(next).equals(score);
    scoreIsFormer = false;
    scoreAsPrimary = promoted ? Math.max(scoreAsPrimary, scoreOrDefault()) : scoreAsPrimary;
    score = next;
    if (!promoted || (demoting && next < Score.INFINITY)) {
      replicaScore = next;
      leads = promoted;
    }
    return news;
  }

  /** The start has ended, or will not take place. */
  void forgetFormerScore() {
    if (scoreIsFormer) {
      scoreIsFormer = false;
      score = null;
    }
  }
}
