package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.Operation;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An action that a node has to carry out.
 *
 * @param after what has to be done before
 * @param cause what the engine says it is for, or null
 * @param locks whether what is stopped is kept for its node
 */
public record Step(
    Operation operation,
    int resource,
    String name,
    int node,
    Set<Step> after,
    @Nullable String cause,
    boolean locks) {
  /** Returns whether it is a stop or a demotion. */
  public boolean ends() {
    return operation == Operation.STOP || operation == Operation.DEMOTE;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }
}
