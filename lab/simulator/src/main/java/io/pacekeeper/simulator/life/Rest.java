package io.pacekeeper.simulator.life;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.LocalStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A moment at which a life rests and has passed its checks, for tests of what else shows its state.
 *
 * @param at the time since the life began
 * @param status the status by the documents in the store
 * @param lacking the services that have fewer working instances in their highest role than users
 *     want, by the model and what the services saw
 * @param recovering the other services that have started within the last minute while failures
 *     count. The status may still miss them, but that state does not last
 * @param nodes the living nodes
 */
public record Rest(
    Duration at,
    ClusterStatus status,
    Set<String> lacking,
    Set<String> recovering,
    List<Node> nodes) {
  /**
   * What a node tells its application.
   *
   * @param local its own status, with the instances that the services saw
   * @param recent the status of the cluster by the documents that it has, or null if it cannot tell
   */
  public record Node(LocalStatus local, @Nullable ClusterStatus recent) {}

  /** Lives the life that {@code LivesTest} has for this seed, and reports each rest. */
  public static void forEach(long seed, Consumer<Rest> consumer) {
    Life life = new Life(seed);
    life.atEachRest(consumer);
    new RandomLife(life, seed, Set.of(RandomLife.Kind.values())).live();
  }
}
