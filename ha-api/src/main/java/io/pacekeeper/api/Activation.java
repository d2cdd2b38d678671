package io.pacekeeper.api;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The permission for a resource to be active on this node, from its start to its stop. A promotion
 * has an activation of its own, which lasts until the demotion. Activations are thread-safe.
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
   * Returns the number of instances ({@code max}) that the code declares for this globally unique
   * clone, or 0 if it declares none. Empty for other resources. All instances that are active at
   * the same time get the same result. An administrator's {@code clone-max} does not change it.
   */
  default OptionalInt declaredInstances() {
    return OptionalInt.empty();
  }

  /**
   * Returns whether the key {@linkplain ShardOwner#shardOf belongs to this shard}, and this
   * activation is still {@linkplain #isValid valid}.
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
   * node's lease has not expired. The answer can be outdated once the time that {@link #remaining}
   * returns has passed. Use the fencing token to protect work that takes longer.
   */
  boolean isValid();

  /**
   * Does nothing if {@link #isValid} returns true.
   *
   * @throws ActivationEndedException if the resource is no longer allowed to be active
   */
  void requireValid();

  /**
   * Returns the time until the node's lease expires if it is not renewed, or zero if the resource
   * is no longer allowed to be active.
   */
  Duration remaining();

  /**
   * Returns the timeout of a {@linkplain Resource.Builder#longStop long stop}, once that stop has
   * begun. It can be shorter than this code declares, if another release of the application or an
   * administrator has changed it.
   */
  default Optional<Duration> longStopTimeout() {
    return Optional.empty();
  }

  /**
   * Returns how much longer the stop may take, once it has begun. This is the rest of the stop's
   * timeout or, if the lease is ending, the rest of the {@linkplain #untilForcedStop stop budget}.
   * Use it to skip optional work when time is short. For the activation of a promotion, it returns
   * how much longer the demotion may take.
   */
  default Optional<Duration> stopTimeLeft() {
    return Optional.empty();
  }

  /**
   * Returns the time until the node begins to stop all its resources if its lease is not renewed.
   * Unlike {@link #remaining}, it does not drop to zero when a stop begins. A stop that waits for
   * work must end that work when this time is zero. After that, the stop has only the <em>stop
   * budget</em>, 5 seconds by default.
   */
  default Duration untilForcedStop() {
    return remaining();
  }

  /**
   * Returns whether the node cannot reach the store, and stays active only because other nodes (its
   * peers) keep its lease alive with promises. No checkpoint can be saved then.
   */
  default boolean runsOnPromises() {
    return false;
  }

  /** Returns the node's clock and a timer. The timer's tasks end with this activation. */
  default ServiceTimer timer() {
    throw new UnsupportedOperationException("this activation has no timer");
  }

  /**
   * Registers an action that runs once, when this activation ends. If the activation has already
   * ended, the action runs immediately on the calling thread.
   *
   * <p>An activation normally ends shortly before {@link ResourceAgent#stop} is called, and the
   * stop does not wait for the action. It ends sooner if the start method has returned a {@code
   * CompletionStage} and the node interrupts that start: the activation then ends with the
   * interrupt.
   */
  void onRevoked(Runnable action);

  /**
   * Wraps an action so that its log lines name this resource, as those of the resource's callbacks
   * do: SLF4J's MDC has the keys {@code pacekeeper.cluster}, {@code pacekeeper.node}, {@code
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
   * lasts until the instance is stopped. During a restart, it lasts until the instance has started
   * again. If that start leaves a lower score, the cluster chooses the primary anew.
   *
   * @param score the score, at most {@link Score#INFINITY}
   */
  void promotionScore(int score);

  /**
   * Reports that the resource has failed, so that the cluster recovers it without waiting for the
   * next monitor. Only the first report counts. A report after the permission has ended is ignored.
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
   * before the start, so this never blocks. Each numbered instance has its own. A promotable
   * resource without numbered instances has checkpoints only in the activation of its promotion.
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
   * <p>The cluster starts the resource on another node. The resource returns to this node when no
   * other node can run it, or after ten minutes if it prefers this node. If there is no other node
   * now, the resource stays active. If it is promoted, another instance is promoted, and this one
   * goes on unpromoted.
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
