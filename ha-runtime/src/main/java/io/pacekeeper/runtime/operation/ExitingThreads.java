package io.pacekeeper.runtime.operation;

import org.jspecify.annotations.Nullable;

/**
 * Finds threads that have called {@code System.exit}. Such a thread waits until the shutdown hooks
 * have ended, and never returns from that call.
 */
final class ExitingThreads {
  private ExitingThreads() {}

  /** Returns whether a thread has called {@code System.exit}. */
  static boolean isExiting(@Nullable Thread thread) {
    if (thread != null) {
      for (StackTraceElement frame : thread.getStackTrace()) {
        if (frame.getClassName().equals("java.lang.Shutdown")
            && frame.getMethodName().equals("exit")) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether the body of a resource or instance has called {@code System.exit}. */
  static boolean isBodyExiting(String instance) {
    for (Thread thread : BodyThreads.of(instance)) {
      if (isExiting(thread)) {
        return true;
      }
    }
    return false;
  }
}
