package io.pacekeeper.runtime.companion;

import io.pacekeeper.core.document.LeaseDocument;

/** Reports the death of a JVM to the cluster. */
public interface DeathReporter extends AutoCloseable {
  /** The obstacle of a reporter whose first connection is under way, and not overdue. */
  String CONNECTING = "it is connecting";

  /** Receives log messages, one sentence each. */
  interface Log {
    /** Logs a normal event. */
    void say(String sentence);

    /** Logs a problem. */
    void warn(String sentence);

    /**
     * Says why a death could not be reported now; empty if it could. A reporter that has to connect
     * first says {@link #CONNECTING} before {@link DeathReporter#open} returns.
     */
    default void obstacle(String reason) {}

    /**
     * Tells whoever watches the JVM why it was sent SIGKILL. A console or a container may end with
     * the JVM, and then shows only this. Must not block.
     */
    default void announceKilling(String reason) {}

    /** Tells whoever watches the JVM that it is gone, and why it was killed. Must not block. */
    default void announceKill(String reason) {}

    /** Tells whoever watches the JVM why it has halted without a word. Must not block. */
    default void announceHalt(String reason) {}

    /** The JVM is gone, and nobody has killed it or will. Must not block. */
    default void ended() {}
  }

  /** Connects to the cluster's store in the background, so that a later report is fast. */
  void open(Log log);

  /** Takes the new value of a setting. Must not block. */
  default void set(String name, String value) {}

  /** Notes who has halted or killed the process, and why, so that the report says so. */
  default void explain(String how) {}

  /**
   * Reports that an incarnation is dead after its process has ended. Retries until that succeeds,
   * is no longer necessary, or the time is over.
   *
   * @param giveUpAtNanos when to give up, by {@link System#nanoTime}
   * @return the result, as a sentence
   */
  String confirm(String incarnation, long giveUpAtNanos);

  /** The same, with what became of the resources that outlive the process. */
  default String confirm(String incarnation, LeaseDocument.Host host, long giveUpAtNanos) {
    return confirm(incarnation, giveUpAtNanos);
  }

  @Override
  void close();
}
