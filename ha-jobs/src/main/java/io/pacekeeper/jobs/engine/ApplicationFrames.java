package io.pacekeeper.jobs.engine;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the application's own code in the stack trace of a job's run. No list could name all
 * libraries that a job calls, but only a few frameworks call a job. So the outermost frame that
 * belongs to no such framework gives the application's package. For example, if Spring calls {@code
 * com.example.Billing}, which calls a JDBC driver, the frames in {@code com.example} are the
 * application's.
 */
public final class ApplicationFrames {
  private static final Pattern CALLERS =
      Pattern.compile(
          "(java|jdk|sun|com\\.sun|kotlinx?|reactor|io\\.vertx|io\\.netty|org\\.springframework|org\\.aspectj|io\\.micrometer|io\\.opentelemetry|io\\.pacekeeper(?!\\.examples))\\..*");

  private ApplicationFrames() {}

  /**
   * Describes where a thread is: the innermost frame of the application, followed by the top frame
   * of the stack if that is another frame.
   */
  public static String placeOf(StackTraceElement[] stack) {
    String top = stack.length == 0 ? "an unknown place" : format(stack[0]);
    return first(stack).filter(own -> !own.equals(top)).map(own -> own + ", in " + top).orElse(top);
  }

  /** Returns the innermost frame of the application. */
  static Optional<String> first(StackTraceElement[] stack) {
    List<StackTraceElement> called =
        Stream.of(stack).filter(frame -> !CALLERS.matcher(frame.getClassName()).matches()).toList();
    if (called.isEmpty()) {
      return Optional.empty();
    }
    String own = packagePrefix(called.getLast());
    return called.stream()
        .filter(frame -> packagePrefix(frame).equals(own))
        // Skip generated proxy classes, which have no source line to show.
        .filter(frame -> !frame.getClassName().contains("$$"))
        .findFirst()
        .map(ApplicationFrames::format);
  }

  /** Returns the first two segments of the frame's package, such as {@code com.example.}. */
  private static String packagePrefix(StackTraceElement frame) {
    return frame.getClassName().replaceFirst("^(([^.]+\\.){0,2}).*", "$1");
  }

  /** Formats a stack frame without the names of its class loader and its module. */
  private static String format(StackTraceElement frame) {
    return new StackTraceElement(
            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
        .toString();
  }
}
