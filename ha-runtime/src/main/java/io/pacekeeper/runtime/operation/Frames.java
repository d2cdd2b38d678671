package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.internal.MethodStage;
import java.util.List;

/** Picks from a stack trace the frame that the author of a service can act on. */
final class Frames {
  private static final List<String> JDK = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.");

  /** What commonly lies between the start of a thread and the application's method. */
  private static final List<String> CALLERS =
      List.of(
          "io.pacekeeper.",
          "org.springframework.",
          "org.aspectj.",
          "io.micrometer.",
          "io.opentelemetry.",
          "io.github.resilience4j.",
          "com.google.common.",
          "com.google.inject.",
          "kotlin.",
          "kotlinx.",
          "scala.");

  private Frames() {}

  /**
   * Returns the code location of a thread. If the thread is waiting for the {@code CompletionStage}
   * of an application's method, returns the name of that method.
   */
  static String describe(Thread thread) {
    String stage = MethodStage.awaitedBy(thread);
    return stage != null ? stage : describe(thread.getStackTrace());
  }

  /**
   * Returns the code location that threw an exception. If the exception comes from the {@code
   * CompletionStage} of an application's method, returns the name of that method.
   */
  static String describe(Throwable thrown) {
    String stage = MethodStage.failedWith(thrown);
    return stage != null ? stage : describe(thrown.getStackTrace());
  }

  /**
   * Returns the innermost frame of the application, and the method of the JDK or of a library that
   * the thread is in. Empty if the trace has only frames of the JDK.
   */
  static String describe(StackTraceElement[] trace) {
    int outside = 0;
    while (outside < trace.length && isIn(JDK, trace[outside])) {
      outside++;
    }
    if (outside == trace.length) {
      return "";
    }
    int own = Math.max(outside, ofApplication(trace));
    StringBuilder text = method(new StringBuilder(), trace[own]);
    if (trace[own].getFileName() != null && trace[own].getLineNumber() > 0) {
      text.append('(').append(trace[own].getFileName());
      text.append(':').append(trace[own].getLineNumber()).append(')');
    }
    if (own > 0) {
      // The call into the JDK says more than its insides, such as Unsafe.park.
      method(text.append(", in "), trace[Math.max(0, outside - 1)]);
    }
    return text.toString();
  }

  /**
   * The application is whoever was called first, so no list of libraries is needed. Returns -1 if
   * it has no frame.
   */
  private static int ofApplication(StackTraceElement[] trace) {
    String domain = null;
    int innermost = -1;
    for (int i = trace.length - 1; i >= 0; i--) {
      StackTraceElement frame = trace[i];
      boolean generated = frame.getClassName().contains("$$");
      if (!generated && !isIn(JDK, frame) && !isIn(CALLERS, frame)) {
        String own = domain(frame.getClassName());
        domain = domain == null ? own : domain;
        innermost = own.equals(domain) ? i : innermost;
      }
    }
    return innermost;
  }

  /** Returns the first two parts of the package of a class, such as {@code com.example}. */
  private static String domain(String className) {
    int first = className.indexOf('.');
    int second = className.indexOf('.', first + 1);
    return className.substring(0, Math.max(0, Math.max(first, second)));
  }

  private static boolean isIn(List<String> packages, StackTraceElement frame) {
    for (String prefix : packages) {
      if (frame.getClassName().startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  private static StringBuilder method(StringBuilder text, StackTraceElement frame) {
    return text.append(frame.getClassName()).append('.').append(frame.getMethodName());
  }
}
