package io.pacekeeper.api;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The permission for a resource to be active on this node, from its start to its stop, or to be
 * promoted, from its promotion to its demotion. Activations are thread-safe.
 *
 * <p>Check {@link #isValid} before work that only one node may do, and pass {@link #fencingToken}
 * to the systems that the resource writes to:
 *
 * <pre>{@code
 * while (activation.isValid()) {
 *   ledger.append(nextEntry(), activation.fencingToken());
 * }
 * }</pre>
 */
public interface Activation {
  /** Returns the id of the resource. */
  String resource();

  /** Returns the number of this instance of a globally unique clone; 0 for other resources. */
  int instance();

  /**
   * Returns the declared {@code max} of the globally unique clone that this is an instance of, or 0
   * if it has none. Empty for other resources. All instances that are active together get the same
   * number. An administrator's {@code clone-max} does not change it.
   */
  default OptionalInt declaredInstances() {
    return OptionalInt.empty();
  }

  /**
   * Returns whether this is the {@linkplain ShardOwner#shardOf shard of a key}, and still
   * {@linkplain #isValid valid}.
   *
   * @throws IllegalStateException if the resource has no shards
   */
  default boolean owns(String key) {
    int shards = declaredInstances().orElse(0);
    if (shards == 0) {
      throw new IllegalStateException(
          "resource " + resource() + " has no shards, so it owns no keys: declare @Shards");
    }
    return ShardOwner.shardOf(key, shards) == instance() && isValid();
  }

  /**
   * Returns the role that is permitted: {@link Role#PROMOTED} after a promotion, {@link
   * Role#UNPROMOTED} after the start of a promotable resource, and {@link Role#STARTED} otherwise.
   */
  Role role();

  /** Returns the reason why the cluster started the resource here, as text for people. */
  String reason();

  /**
   * Returns the fencing token. Each activation of a resource has a larger token than all earlier
   * ones. Pass it along with every write, and let the target reject a token that is smaller than
   * one it has seen: a node that was paused then cannot overwrite the work of its successor.
   *
   * <p>Started instances of an anonymous clone have no token; this method returns 0 for them.
   */
  long fencingToken();

  /**
   * Returns whether the resource may still be active: the cluster has not ordered its stop, and the
   * node's lease has not expired. The answer can be outdated after {@link #remaining}. Use the
   * fencing token to protect work that takes longer.
   */
  boolean isValid();

  /**
   * Does nothing if {@link #isValid} returns true.
   *
   * @throws ActivationEndedException if the resource may not be active any more
   */
  void requireValid();

  /**
   * Returns the time until the node's lease expires if it is not renewed, or zero if the resource
   * may not be active any more.
   */
  Duration remaining();

  /**
   * Returns the timeout of a {@linkplain Resource.Builder#longStop long stop} once it has begun.
   * Another release or an administrator may have made it shorter than this code declares.
   */
  default Optional<Duration> longStopTimeout() {
    return Optional.empty();
  }

  /**
   * Returns how much longer the stop may take, once it has begun: the rest of the timeout in force,
   * or of the stop budget if the lease is ending. Use it to give up what a stop can do without. The
   * activation of a promotion says the same of its demotion.
   */
  default Optional<Duration> stopTimeLeft() {
    return Optional.empty();
  }

  /**
   * Returns the time until the node begins to stop everything if its lease is not renewed. Unlike
   * {@link #remaining}, it goes on during a stop. A stop that waits for work must end that work
   * when this is zero: only the stop budget is left then, 5 seconds by default.
   */
  default Duration untilForcedStop() {
    return remaining();
  }

  /**
   * Returns whether the node has no store, and stays active on the promises of its peers. No
   * checkpoint can be saved then.
   */
  default boolean runsOnPromises() {
    return false;
  }

  /** Returns the clock and the timer of the node. */
  default ServiceTimer timer() {
    throw new UnsupportedOperationException("this activation has no timer");
  }

  /**
   * Runs an action once when the permission ends, which is before {@link ResourceAgent#stop} is
   * called. The stop does not wait for the action. If the permission has already ended, the action
   * runs immediately on the calling thread.
   */
  void onRevoked(Runnable action);

  /**
   * Returns an action that runs with this resource in the log's context, like the callbacks of the
   * resource: SLF4J's MDC has the keys {@code pacekeeper.cluster}, {@code pacekeeper.node}, {@code
   * pacekeeper.resource} and {@code pacekeeper.token}. Use it for threads of your own:
   *
   * <pre>{@code
   * executor.execute(activation.withLogContext(() -> writeReport()));
   * }</pre>
   */
  default Runnable withLogContext(Runnable action) {
    return action;
  }

  /**
   * Sets the promotion score of this instance of a promotable resource. The cluster promotes the
   * instances with the highest scores, and never one with a negative score. Default 1. The score
   * lasts until the instance is stopped, or until it has started again if it restarts.
   *
   * @param score the score, at most {@link Score#INFINITY}
   */
  void promotionScore(int score);

  /**
   * Reports that the resource has failed, so that the cluster recovers it without waiting for the
   * next monitor. Only the first report counts, and none after the permission has ended.
   *
   * @param reason what happened, as text for people
   */
  void failed(String reason);

  /**
   * Publishes a value, such as the address of the service, for as long as this permission lasts.
   * {@link HaNode#locate} returns it on every node of the cluster. Returns immediately; the other
   * nodes learn of it within about a second. Does nothing if the permission has ended.
   *
   * @param key 1 to 128 letters, digits, dots, dashes and underscores
   * @param value at most 1,000 characters; an empty one removes the key
   * @throws IllegalArgumentException if the key or the value is not valid, or if there are more
   *     than 20 keys
   * @throws IllegalStateException if the services of this node have published more than 64,000
   *     characters together
   */
  default void publish(String key, String value) {
    throw new UnsupportedOperationException("this activation cannot publish anything");
  }

  /**
   * Returns the values that this resource keeps from one activation to the next. They were read
   * before the start, so this never blocks. Each numbered instance has its own. Those of another
   * promotable resource belong to the activation of its promotion.
   *
   * @throws IllegalStateException if the resource does not {@linkplain Resource.Builder#checkpoints
   *     declare} checkpoints, or if this activation has no fencing token
   */
  default Checkpoints checkpoints() {
    throw new UnsupportedOperationException("this activation has no checkpoints");
  }

  /**
   * Gives the resource up, so that another node gets a turn. Returns immediately; the permission
   * lasts until the cluster orders the stop.
   *
   * <p>The cluster starts the resource on another node, and comes back to this one when no other
   * can run it, or after ten minutes if it is preferred here. If there is no other node now, the
   * resource stays active. If it is promoted, another instance is promoted, and this one goes on
   * unpromoted.
   *
   * <p>The body of a {@link Resource#whileRunning} may return after this call. That is no failure
   * then, and the resource starts here again if no other node can run it:
   *
   * <pre>{@code
   * Resource.whileRunning("report", activation -> {
   *   writeReport();
   *   activation.release();
   * });
   * }</pre>
   */
  default void release() {
    throw new UnsupportedOperationException("this activation cannot be released");
  }
}
