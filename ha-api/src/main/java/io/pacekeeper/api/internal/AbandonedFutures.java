package io.pacekeeper.api.internal;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Detects from a stack trace that an interrupt or a timeout has ended the application's wait for a
 * future, as in {@code deploy().get()}. That is dangerous, because the future's work continues
 * while the node assumes that it has ended.
 */
public final class AbandonedFutures {
  private static final int MAX_CAUSES = 10;

  /**
   * Packages whose code cancels the work when its wait is interrupted, as the JDK's HTTP client
   * does. A wait in these packages leaves nothing running.
   */
  private static final List<String> CAREFUL = List.of("java.", "jdk.", "sun.", "io.pacekeeper.");

  private AbandonedFutures() {}

  /**
   * If this exception or one of its causes was thrown out of a wait for a future, returns the class
   * and method that were waiting.
   */
  public static Optional<String> placeOf(Throwable thrown) {
    try {
      @Nullable Throwable at = thrown;
      for (int depth = 0; at != null && depth < MAX_CAUSES; depth++, at = at.getCause()) {
        if (at instanceof InterruptedException || at instanceof TimeoutException) {
          return callerOfFuture(at.getStackTrace());
        }
      }
    } catch (RuntimeException broken) {
      // The getCause() or getStackTrace() of the application's exception has thrown.
    }
    return Optional.empty();
  }

  private static Optional<String> callerOfFuture(StackTraceElement[] trace) {
    boolean inFuture = false;
    for (StackTraceElement frame : trace) {
      String type = frame.getClassName();
      boolean waits = frame.getMethodName().matches("get|timedGet|await");
      if (waits && type.matches(".*(Future|Promise|ForkJoinTask)[^.]*")) {
        inFuture = true;
      } else if (inFuture || !type.startsWith("java.")) {
        return inFuture && CAREFUL.stream().noneMatch(type::startsWith)
            ? Optional.of(type + "." + frame.getMethodName())
            : Optional.empty();
      }
    }
    return Optional.empty();
  }
}
