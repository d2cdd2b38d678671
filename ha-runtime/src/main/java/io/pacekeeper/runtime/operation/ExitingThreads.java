package io.pacekeeper.runtime.operation;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds threads that have called {@code System.exit}. Such a thread waits until the shutdown hooks
 * have ended, and never returns from that call.
 */
final class ExitingThreads {
  /**
   * The beginning of the name of a thread that runs the body of a job or of {@code
   * Resource.whileRunning}.
   */
  private static final String BODY = "ha-resource-";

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

  /** Returns whether the body of a resource has called {@code System.exit}. */
  static boolean isBodyExiting(String resource) {
    for (Thread thread : all()) {
      if (thread.getName().equals(BODY + resource) && isExiting(thread)) {
        return true;
      }
    }
    return false;
  }

  private static List<Thread> all() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    // The count is an estimate, and threads that do not fit are left out.
    Thread[] threads = new Thread[2 * group.activeCount() + 100];
    int count = group.enumerate(threads);
    return Arrays.asList(threads).subList(0, count);
  }
}
