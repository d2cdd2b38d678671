package io.pacekeeper.runtime.lease;

/** Halts the JVM immediately, without running shutdown hooks. */
@FunctionalInterface
public interface Halter {
  /**
   * Halts the JVM with this exit status. If only a signal can end the JVM in time, the process gets
   * the signal's exit status instead. Returns only in tests.
   */
  void halt(int status);

  /**
   * Returns the implementation that really ends this JVM. Neither running shutdown hooks nor a lock
   * can block it.
   */
  static Halter jvm() {
    return JvmHalter.INSTANCE;
  }
}
