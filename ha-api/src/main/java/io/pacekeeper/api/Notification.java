package io.pacekeeper.api;

import java.util.List;

/**
 * Tells an instance of a clone what is about to happen to instances of that clone, or has happened.
 *
 * @param when whether the operation is still to come
 * @param operation a start, stop, promotion or demotion
 * @param affected the instances that the operation is about, which may include the receiver
 * @param active the instances that are active now, promoted or not
 * @param promoted the instances that are promoted now
 */
public record Notification(
    When when,
    Operation operation,
    List<Instance> affected,
    List<Instance> active,
    List<Instance> promoted) {
  /** Whether a notification comes before or after its operation. */
  public enum When {
    /** The operation waits until all active instances have been told. It may still be cancelled. */
    BEFORE,
    /** The operation has succeeded, or the node of the instance is fenced. */
    AFTER
  }

  /**
   * An instance of a clone.
   *
   * @param node the name of its node
   * @param number its number in a globally unique clone; 0 in other clones
   */
  public record Instance(String node, int number) {}

  public Notification {
    affected = List.copyOf(affected);
    active = List.copyOf(active);
    promoted = List.copyOf(promoted);
  }
}
