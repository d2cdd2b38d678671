package io.pacekeeper.core.fencing;

import java.time.Duration;
import java.util.Collection;

/**
 * Computes the extra wait before a node is fenced ({@code priority-fencing-delay}), by Pacemaker's
 * rule. If two halves of a cluster fence each other, the fencing of the node with the most
 * important resources is delayed, so that this node's half wins.
 */
public final class PriorityFencingDelay {
  private PriorityFencingDelay() {}

  /**
   * A node of the cluster, which may be the node that is to be fenced.
   *
   * @param online whether the node is an online member
   * @param priority the sum of the priorities of the node's active resources
   */
  public record Peer(boolean online, int priority) {}

  /**
   * Returns the delay before a lost node is fenced. The delay is {@code option} if at least half of
   * the nodes are lost, the nodes differ in priority, and the target has the highest priority.
   * Otherwise the delay is zero.
   *
   * @param option the cluster's {@code priority-fencing-delay}
   */
  public static Duration of(Duration option, Peer target, Collection<Peer> all) {
    long online = all.stream().filter(Peer::online).count();
    int highest = all.stream().mapToInt(Peer::priority).max().orElse(0);
    int lowest = all.stream().mapToInt(Peer::priority).min().orElse(0);
    boolean applies =
        !target.online()
            && online <= all.size() / 2
            && highest != lowest
            && target.priority() == highest;
    return applies ? option : Duration.ZERO;
  }
}
