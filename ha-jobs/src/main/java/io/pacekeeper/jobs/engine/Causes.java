package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.UserText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns the exception of a failed run and its causes into short lines for the job's stored history.
 */
public final class Causes {
  private static final int OUTERMOST = 2;
  private static final int INNERMOST = 3;
  private static final int MAX_BYTES = 300;
  private static final int MAX_DEPTH = 1_000;

  private Causes() {}

  /**
   * Returns one line for the exception and one for each cause. The middle of a long chain is
   * replaced by a line such as {@code ... 4 more}.
   */
  public static List<String> of(Throwable thrown) {
    List<Throwable> chain = chain(thrown);
    int omitted = Math.max(0, chain.size() - OUTERMOST - INNERMOST);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < chain.size(); i++) {
      if (i < OUTERMOST || i >= OUTERMOST + omitted) {
        lines.add(oneLine(describe(chain.get(i)), MAX_BYTES));
      } else if (i == OUTERMOST) {
        lines.add("... " + omitted + " more");
      }
    }
    return lines;
  }

  /**
   * Returns the stack frame of the application's own code from which an exception or one of its
   * causes was thrown, or null if there is no such frame.
   */
  public static @Nullable String frameOf(Throwable thrown) {
    try {
      return chain(thrown).stream()
          .flatMap(one -> ApplicationFrames.first(one.getStackTrace()).stream())
          .findFirst()
          .orElse(null);
    } catch (RuntimeException | StackOverflowError broken) {
      return null;
    }
  }

  /**
   * Appends ", at FRAME" to the line of an exception, and shortens both parts to fit the line's
   * byte limit.
   */
  static String withFrame(String line, String frame) {
    String end = oneLine(", at " + frame, MAX_BYTES / 2);
    return oneLine(line, MAX_BYTES - end.getBytes(StandardCharsets.UTF_8).length) + end;
  }

  private static List<Throwable> chain(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Throwable> chain = new ArrayList<>();
    for (Throwable at = thrown;
        at != null && chain.size() < MAX_DEPTH && seen.add(at);
        at = causeOf(at)) {
      chain.add(at);
    }
    return chain;
  }

  private static @Nullable Throwable causeOf(Throwable thrown) {
    try {
      return thrown.getCause();
    } catch (RuntimeException | StackOverflowError broken) {
      return null;
    }
  }

  private static String describe(Throwable thrown) {
    try {
      return Objects.requireNonNullElse(thrown.toString(), thrown.getClass().getName());
    } catch (RuntimeException | StackOverflowError broken) {
      return thrown.getClass().getName();
    }
  }

  private static String oneLine(String text, int maxBytes) {
    String line = UserText.line(text, 2 * MAX_BYTES);
    CharBuffer rest = CharBuffer.wrap(line);
    StandardCharsets.UTF_8.newEncoder().encode(rest, ByteBuffer.allocate(maxBytes), true);
    return rest.hasRemaining() ? line.substring(0, rest.position()) + "..." : line;
  }
}
