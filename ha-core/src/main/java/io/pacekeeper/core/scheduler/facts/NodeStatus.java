package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.policy.explain.Remedy;
import org.jspecify.annotations.Nullable;

/** Which nodes can take resources, and why the others cannot. */
public final class NodeStatus {
  private final @Nullable Obstacle[] obstacles;

  /**
   * A reason why a node takes no resources.
   *
   * @param state the state, as a part of a sentence that begins with the node's name and "is"
   * @param remedy what would end it
   */
  public record Obstacle(String state, Remedy remedy) {
    Obstacle(String state, String remedy) {
      this(state, new Remedy.Text(remedy));
    }
  }

  private NodeStatus(@Nullable Obstacle[] obstacles) {
    this.obstacles = obstacles;
  }

  public static NodeStatus of(DecisionIndex decisionIndex, ReportedResources reported) {
    @Nullable Obstacle[] obstacles = new Obstacle[decisionIndex.nodes.size()];
    for (int n = 0; n < obstacles.length; n++) {
      obstacles[n] = obstacle(decisionIndex, decisionIndex.nodes.get(n), reported.standbyBy(n));
    }
    return new NodeStatus(obstacles);
  }

  private static @Nullable Obstacle obstacle(
      DecisionIndex decisionIndex, NodeState node, @Nullable String standbyBy) {
    String name = node.name();
    if (node.membership() == Membership.OFFLINE) {
      return new Obstacle("offline", "start " + name);
    }
    if (node.membership() == Membership.UNCLEAN) {
      return new Obstacle("unclean", "wait until " + name + " is fenced, and start it");
    }
    if (node.membership() == Membership.PENDING) {
      return new Obstacle("pending", "wait until " + name + " is online");
    }
    if (node.leaving()) {
      return new Obstacle("leaving", "start " + name + " again");
    }
    if (node.obstacle() != null) {
      return new Obstacle(node.obstacle(), "see the log of " + name);
    }
    if (node.standby()) {
      return new Obstacle(
          "in standby", new Remedy.Command("pk node unstandby " + name + " --everybody"));
    }
    if (standbyBy != null) {
      return new Obstacle(
          "in standby after a failure of " + standbyBy, decisionIndex.cleanup(standbyBy));
    }
    return node.maintenance()
        ? new Obstacle("in maintenance", decisionIndex.endOfNodeMaintenance(name))
        : null;
  }

  public boolean isAvailable(int node) {
    return obstacles[node] == null;
  }

  /** Returns why a node takes no resources, or null if it does. */
  public @Nullable Obstacle obstacle(int node) {
    return obstacles[node];
  }
}
