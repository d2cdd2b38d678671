package io.pacekeeper.jobs.engine;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the application's code in the stack of a run. No list could name all libraries that a job
 * calls, but only a few call a job. So the outermost other frame tells the application's packages.
 */
public final class ApplicationFrames {
  private static final Pattern CALLERS =
      Pattern.compile(
          "(java|jdk|sun|com\\.sun|kotlinx?|org\\.springframework|org\\.aspectj|io\\.micrometer|io\\.opentelemetry|io\\.pacekeeper(?!\\.examples))\\..*");

  private ApplicationFrames() {}

  /** Returns where a thread is: in the application's code, and in what that has called. */
  public static String placeOf(StackTraceElement[] stack) {
    String top = stack.length == 0 ? "an unknown place" : text(stack[0]);
    return first(stack).filter(own -> !own.equals(top)).map(own -> own + ", in " + top).orElse(top);
  }

  /** Returns the innermost frame of the application. */
  static Optional<String> first(StackTraceElement[] stack) {
    List<StackTraceElement> called =
        Stream.of(stack).filter(frame -> !CALLERS.matcher(frame.getClassName()).matches()).toList();
    if (called.isEmpty()) {
      return Optional.empty();
    }
    String own = domain(called.get(called.size() - 1));
    return called.stream()
        .filter(frame -> domain(frame).equals(own))
        .filter(frame -> !frame.getClassName().contains("$$")) // A proxy has no source.
        .findFirst()
        .map(ApplicationFrames::text);
  }

  /** Returns up to two parts of the package, such as {@code com.example.}. */
  private static String domain(StackTraceElement frame) {
    return frame.getClassName().replaceFirst("^(([^.]+\\.){0,2}).*", "$1");
  }

  /** Leaves out the class loader and the module. */
  private static String text(StackTraceElement frame) {
    return new StackTraceElement(
            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
        .toString();
  }
}
