package io.pacekeeper.core.policy.explain;

import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import org.jspecify.annotations.Nullable;

/**
 * Words for the things in a decision, as the users of a cluster know them. The engine has its own
 * names for some of them, and does not know everything that was configured.
 */
public interface Phrases {
  /** Returns the name of a resource for users. */
  String name(WorkingResource resource);

  /** Describes a location constraint and how to remove it. */
  Cause location(String id, WorkingPrimitive resource, WorkingNode node);

  /** Returns a suffix that identifies a constraint; may be empty. */
  String reference(String id);

  /** Returns why a node takes no resources at all, or null if it does. */
  @Nullable Cause obstacle(WorkingNode node);

  /**
   * Returns whether a reason for a node's score is uncertain. That is so if the reason depends on
   * the attributes of a node that is offline, because a node reports them only while it is a
   * member.
   */
  default boolean isGuess(Reason reason, WorkingPrimitive primitive, WorkingNode node) {
    return false;
  }

  /** Returns why a node is avoided, if the engine's failcount of INFINITY only stands for that. */
  default @Nullable Cause avoidance(WorkingPrimitive primitive, WorkingNode node) {
    return null;
  }

  /** Returns what forgets the failures of a resource on a node. */
  default Remedy cleanup(WorkingPrimitive primitive, WorkingNode node) {
    return new Remedy.Text("clean up " + name(primitive) + " on " + node.name());
  }

  /** Returns why a resource is to be stopped. */
  Cause stopped(WorkingPrimitive primitive);

  /** Returns why a resource is left alone. */
  Cause leftAlone(WorkingPrimitive primitive);

  /** Explains the score that a resource has on a node without any constraint. */
  Cause initial(WorkingPrimitive primitive, WorkingNode node, int score);
}
