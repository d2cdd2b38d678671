package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A replica of a promotable service or group: its instance on one node, which may be the primary.
 * The instance may be stopped. Below, a needed resource is one that must run on the same node, such
 * as the primary's IP address.
 *
 * @param states the state of each member of the group, or of the single service
 * @param recovering whether the instance or a needed clone has failed recently
 * @param banned whether failures have banned the instance or a needed resource from the node
 * @param lacksNeeds whether failures have banned a needed resource from the node
 * @param needsReturn whether a needed resource is being retried on the node
 * @param workedUntil the time of the failed health check that got the instance or a needed resource
 *     banned. It is set only if the resource had run for a minute, and the check did not time out
 * @param tried whether the instance or a needed resource has kept failing for a minute, most
 *     recently while this node had the primary. A failing instance gets only one such attempt
 * @param exhausted like {@code tried}, but true only for five minutes after the node gave up the
 *     primary role or the needed resource failed
 * @param released whether the node has asked for another replica to take over as the primary
 * @param pinned whether a constraint or a command demands the primary on this node
 */
public record Replica(
    int node,
    List<ResourceState> states,
    boolean recovering,
    boolean banned,
    boolean lacksNeeds,
    boolean needsReturn,
    @Nullable Instant workedUntil,
    boolean tried,
    boolean exhausted,
    boolean released,
    boolean pinned) {

  /** Returns the token of the last promotion, or 0. */
  long token() {
    return roles().mapToLong(PromotionState::token).max().orElse(0);
  }

  /** Returns the score. While the copy is down, that is its last score as a replica. */
  public long score() {
    return roles().mapToLong(PromotionState::lastKnownScore).sum();
  }

  /**
   * Returns the score that shows how much data the instance has. Normally this is its current
   * score. But a primary may report INFINITY just to keep its role, and then its last score as a
   * replica is used.
   */
  public long dataScore() {
    return score() >= Score.INFINITY ? replicaScore() : score();
  }

  /** Returns the last score before a promotion; 0 if it is unknown. */
  long replicaScore() {
    return roles().mapToLong(role -> Objects.requireNonNullElse(role.replicaScore(), 0)).sum();
  }

  /** Returns whether the present run has reported a score. */
  public boolean isScored() {
    return roles().anyMatch(role -> role.score() != null);
  }

  /** Returns whether anything is known of the copy's data. */
  boolean hasScore() {
    return isStarted() || isScored() || roles().anyMatch(role -> role.replicaScore() != null);
  }

  public boolean isPromoted() {
    return roles().anyMatch(role -> role.stage().isPossiblyPromoted());
  }

  public boolean isActive() {
    return states.stream().anyMatch(state -> state.phase().isPossiblyActive());
  }

  public boolean isStarted() {
    return states.stream().allMatch(state -> state.phase() == Phase.STARTED);
  }

  /** Returns whether the instance runs or merely restarts. See {@link ResourceState#upSince}. */
  boolean isUp() {
    return upSince() > 0;
  }

  /** Only the first member counts, because its failures stop the rest of a group. */
  long upSince() {
    return states.getFirst().upSince();
  }

  public boolean isWell() {
    return isStarted() && !recovering;
  }

  /** Returns whether the instance is running and stable, and has not failed for five minutes. */
  public boolean isClean() {
    return isWell() && !hasFailedLately();
  }

  /**
   * Returns whether the instance has a failure that has not expired. Failures that the service
   * ignores ({@code OnFail.IGNORE}) do not count.
   */
  public boolean hasFailedLately() {
    return states.stream()
        .anyMatch(state ->
            state.failcount() > 0
                && (state.failure() == null || state.failure().onFail() != OnFail.IGNORE));
  }

  /** Returns whether the last start has failed. Another attempt may be under way. */
  public boolean failsToStart() {
    return states.stream()
        .map(ResourceState::failure)
        .anyMatch(
            last -> last != null && last.retry() != null && last.operation() == Operation.START);
  }

  /** Returns whether failures take the role from this copy, provided that it has a successor. */
  public boolean isOusted() {
    return banned || (released && recovering) || (works() && !isPromoted());
  }

  /**
   * Returns whether the instance keeps failing, but had run for a minute before its last failure.
   */
  public boolean works() {
    return workedUntil != null;
  }

  public boolean isDemoting() {
    return roles().anyMatch(role -> role.stage() == PromotionState.Stage.DEMOTING);
  }

  /**
   * Returns whether {@code other} is known to have all the data of this primary. The scores can be
   * compared only after this primary has restarted as a replica.
   */
  public boolean isMatchedBy(Replica other) {
    boolean unscored = !isScored() && !other.isScored() && replicaScore() == 0;
    return !needsReturn && (unscored || (isStarted() && !isPromoted() && score() <= other.score()));
  }

  private Stream<PromotionState> roles() {
    return states.stream().map(ResourceState::promotion);
  }
}
