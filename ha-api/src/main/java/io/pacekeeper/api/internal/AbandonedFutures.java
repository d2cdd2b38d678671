package io.pacekeeper.api.internal;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes an interrupt or a timeout that has ended the application's wait for a future, as in
 * {@code deploy().get()}. The work behind the future goes on, although the node takes it as ended.
 */
public final class AbandonedFutures {
  private static final int MAX_CAUSES = 10;

  /** These end the work when their own wait is interrupted, as the JDK's HTTP client does. */
  private static final List<String> CAREFUL = List.of("java.", "jdk.", "sun.", "io.pacekeeper.");

  private AbandonedFutures() {}

  /** Returns the code that was waiting, if this exception or a cause comes from such a wait. */
  public static Optional<String> placeOf(Throwable thrown) {
    try {
      @Nullable Throwable at = thrown;
      for (int depth = 0; at != null && depth < MAX_CAUSES; depth++, at = at.getCause()) {
        if (at instanceof InterruptedException || at instanceof TimeoutException) {
          return callerOfFuture(at.getStackTrace());
        }
      }
    } catch (RuntimeException broken) {
      // The application's exception cannot tell its cause.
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
