package io.pacekeeper.runtime.lease;

/** Halts the JVM immediately, without running shutdown hooks. */
@FunctionalInterface
public interface Halter {
  /**
   * Halts the JVM with this exit status, unless only a signal ends it in time. Returns only in
   * tests.
   */
  void halt(int status);

  /** Returns what ends this JVM, and cannot be held up by hooks that run or by a lock. */
  static Halter jvm() {
    return JvmHalter.INSTANCE;
  }
}
