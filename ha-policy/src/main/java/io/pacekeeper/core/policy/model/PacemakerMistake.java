package io.pacekeeper.core.policy.model;

/**
 * What Pacemaker 3.0.3 does against its own documentation, where that changes decisions. The engine
 * does the same, so that it answers a CIB as {@code crm_simulate} does. A live cluster does what is
 * documented.
 */
public enum PacemakerMistake {
  /**
   * A resource that has colocations of its own gets only the first one of the group or clone that
   * it is in, as many times as the group or clone has colocations.
   */
  REPEATED_COLOCATION,

  /**
   * A name is more than text. An id is a regular expression when its fail count is looked up, and
   * {@code notify} in an id makes its actions count as notifications, so that nothing waits for
   * such a group or clone. Nodes whose names differ only in case are one node.
   */
  INTERPRETED_NAMES,

  /**
   * Suppose that clone A must not run beside clone B, and is interleaved, which pairs each of its
   * instances with one instance of B. Pacemaker keeps an instance of A away only from that partner.
   * So the instance may be placed beside another instance of B, and restart endlessly.
   */
  INTERLEAVED_APART,
  /**
   * Pacemaker places a resource before others if it has a priority, or if others are colocated with
   * it. That resource can then take the capacity of a running resource and force it to move,
   * although another node has room.
   */
  NEEDLESS_DISPLACEMENT
}
