package io.pacekeeper.runtime.companion;

import io.pacekeeper.core.document.LeaseDocument;

/** Reports the death of a JVM to the cluster. */
public interface DeathReporter extends AutoCloseable {
  /**
   * The text for {@link Log#obstacle} that tells the node that the companion cannot report a death
   * yet, because it has just started and is still connecting to the store.
   */
  String CONNECTING = "it is connecting";

  /** Receives log messages, one sentence each. */
  interface Log {
    /** Logs a normal event. */
    void say(String sentence);

    /** Logs a problem. */
    void warn(String sentence);

    /**
     * Tells the watched JVM what would keep the companion from reporting that JVM's death right
     * now. An empty reason means that a report would work. A reporter that has to connect first
     * passes {@link #CONNECTING} before {@link DeathReporter#open} returns.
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
     * Writes to the JVM's standard error why the JVM has probably ended, if neither the JVM nor the
     * companion has ended it. Must not block.
     */
    default void announceEnd(String reason) {}

    /**
     * Signals that the JVM has ended without being killed by the companion. The companion will
     * write nothing more to the standard error that it shares with the JVM, and can close that
     * stream. Must not block.
     */
    default void ended() {}
  }

  /**
   * Connects to the cluster's store in the background, so that a later report is fast. The node
   * counts as guarded once the reporter has passed an empty {@link Log#obstacle}.
   */
  void open(Log log);

  /** Tells whether the node has joined, and whether it runs a service. Must not block. */
  default void follow(OuterWatchdog.Watched watched) {}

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
   * Reports to the cluster that a node is dead, after its JVM has ended. Retries until the report
   * succeeds, is no longer necessary, or the time is over.
   *
   * @param incarnation the id of the node's stay in the cluster that has ended; each restart of a
   *     node has a new id
   * @param giveUpAtNanos when to give up, by {@link System#nanoTime}
   * @return the result, as a sentence
   */
  String confirm(String incarnation, long giveUpAtNanos);

  /**
   * Reports a node's death like {@link #confirm(String, long)}. The report also says whether the
   * services that the node ran outside its JVM, such as a database server, have been stopped
   * ({@code host}).
   */
  default String confirm(String incarnation, LeaseDocument.Host host, long giveUpAtNanos) {
    return confirm(incarnation, giveUpAtNanos);
  }

  @Override
  void close();
}
