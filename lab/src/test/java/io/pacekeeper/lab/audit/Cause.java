package io.pacekeeper.lab.audit;

/**
 * A time in which something that the lab has done explains an effect.
 *
 * @param node the node that it concerns; empty for all
 */
public record Cause(Effect effect, String node, long from, long to) {
  /** What a fault may lead to. */
  public enum Effect {
    /** The node's JVM is killed or halted. */
    DEATH,
    /** The node is confirmed dead, or its lease is revoked. */
    FENCING,
    /** The device is called for the node. */
    DEVICE,
    /** Services stop, and runs are asked to end. */
    STOP,
    /** The cluster needs a lease to learn that a service is down. */
    SILENCE,
    /** The store loses what it confirms now. */
    LOST_COMMITS,
    /** Runs are early or late. */
    WRONG_CLOCK,
    /** If a JVM dies, too, a service starts without the one before it, and restarts later. */
    EARLY_START
  }

  boolean covers(long nanos) {
    return from <= nanos && nanos <= to;
  }
}
