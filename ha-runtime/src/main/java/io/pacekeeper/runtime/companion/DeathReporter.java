package io.pacekeeper.runtime.companion;

import io.pacekeeper.core.document.LeaseDocument;

/** Reports the death of a JVM to the cluster. */
public interface DeathReporter extends AutoCloseable {
  /**
   * The reason why no death can be reported yet, while the reporter's first connection to the store
   * is being opened and is not overdue.
   */
  String CONNECTING = "it is connecting";

  /** Receives log messages, one sentence each. */
  interface Log {
    /** Logs a normal event. */
    void say(String sentence);

    /** Logs a problem. */
    void warn(String sentence);

    /**
     * Tells the node why a death could not be reported now; the reason is empty if a report would
     * work. A reporter that has to connect first passes {@link #CONNECTING} before {@link
     * DeathReporter#open} returns.
     */
    default void obstacle(String reason) {}

    /**
     * Writes to the JVM's standard error why the JVM was just sent SIGKILL. A console or a
     * container may end with the JVM, and then shows no later message. Must not block.
     */
    default void announceKilling(String reason) {}

    /**
     * Writes to the JVM's standard error that the killed JVM is gone, and why it was killed. Must
     * not block.
     */
    default void announceKill(String reason) {}

    /**
     * Writes to the JVM's standard error why the JVM has halted itself, if the JVM could not write
     * the reason. Must not block.
     */
    default void announceHalt(String reason) {}

    /**
     * Signals that the JVM has ended without a kill, so that no further notice for its standard
     * error follows. Must not block.
     */
    default void ended() {}
  }

  /** Connects to the cluster's store in the background, so that a later report is fast. */
  void open(Log log);

  /**
   * Updates a setting, such as a password, that has changed since the companion started. Must not
   * block.
   */
  default void set(String name, String value) {}

  /**
   * Sets the text that says who has halted or killed the JVM and why, which the report of the death
   * then includes.
   */
  default void explain(String how) {}

  /**
   * Reports to the cluster that an incarnation of a node is dead, after its process has ended.
   * Retries until the report succeeds, is no longer necessary, or the time is over.
   *
   * @param giveUpAtNanos when to give up, by {@link System#nanoTime}
   * @return the result, as a sentence
   */
  String confirm(String incarnation, long giveUpAtNanos);

  /**
   * Reports the death of an incarnation, together with the state of its host: whether the resources
   * of external agents, which outlive the JVM, have been stopped.
   */
  default String confirm(String incarnation, LeaseDocument.Host host, long giveUpAtNanos) {
    return confirm(incarnation, giveUpAtNanos);
  }

  @Override
  void close();
}
