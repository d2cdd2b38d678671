package io.pacekeeper.runtime;

import com.google.common.base.Throwables;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * Reports that a node has changed its phase in a way that {@code NodeLifecycle} does not allow.
 *
 * <p>In an application and its tests, the transition is only logged. The mistake could be in the
 * list of legal transitions, and such a mistake must not stop any services.
 *
 * <p>Pacekeeper's own build names a file in the environment variable {@value #FILE_VARIABLE}. The
 * node then writes the error to that file and throws it, and the build fails if the file exists
 * after the tests. Throwing alone would not do, because a test may never see an error on a node's
 * thread or in a child JVM.
 */
@ToolApi
public final class IllegalTransitions implements Consumer<String> {
  /** Logs the transition, and throws only in Pacekeeper's own build. */
  public static final Consumer<String> LOGGED = new IllegalTransitions(/* fatal= */ false);

  /**
   * Always throws. The simulator uses this one, because it must fail at a violation even when it
   * runs without the build's environment variable.
   */
  public static final Consumer<String> FATAL = new IllegalTransitions(/* fatal= */ true);

  static final String FILE_VARIABLE = "PK_TEST_ILLEGAL_TRANSITIONS";

  private static final BackgroundLog LOG = new BackgroundLog(IllegalTransitions.class);

  private final boolean fatal;

  private IllegalTransitions(boolean fatal) {
    this.fatal = fatal;
  }

  @Override
  public void accept(String description) {
    AssertionError error = new AssertionError(description);
    String file = System.getenv(FILE_VARIABLE);
    if (file != null) {
      append(Path.of(file), error);
    }
    if (fatal || file != null) {
      throw error;
    }
    LOG.error(
        "{}: the node goes on, but please report this bug of Pacekeeper with this stack trace",
        description,
        error);
  }

  private static void append(Path file, AssertionError error) {
    try {
      Files.writeString(
          file,
          Throwables.getStackTraceAsString(error),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      error.addSuppressed(e);
    }
  }
}
