package io.pacekeeper.zookeeper.connection;

/**
 * Why a client must not or cannot use the session that a server has granted.
 *
 * @param reason the cause and its remedy
 */
public record Refusal(String reason, Cure cure) {
  /** What ends a refusal. */
  public enum Cure {
    /** It may pass, so a join waits. */
    TIME,
    /** An administrator must change the store. A join fails at once, but the node keeps trying. */
    ADMINISTRATOR,
    /** This JVM needs another setting, so a node that has never been connected ends. */
    SETTING
  }
}
