package io.pacekeeper.lab.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedFieldValues;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Adds to the failure of a test the end of each {@code *.log} in its {@link TempDir} field. That
 * folder is deleted, and a build server may keep nothing but the console.
 */
final class NodeOutputs
    implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
  private static final int LINES = 60;

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withOutputs(context, failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withOutputs(context, failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withOutputs(context, failure);
  }

  private static Throwable withOutputs(ExtensionContext context, Throwable failure) {
    if (!(failure instanceof TestAbortedException)) {
      List<Path> folders =
          new ArrayList<>(
              findAnnotatedFieldValues(context.getRequiredTestClass(), TempDir.class, Path.class));
      context
          .getTestInstance()
          .ifPresent(
              test -> folders.addAll(findAnnotatedFieldValues(test, TempDir.class, Path.class)));
      folders.stream().distinct().forEach(folder -> add(folder, failure));
    }
    return failure;
  }

  private static void add(Path folder, Throwable failure) {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path log : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
        // A JVM that was killed may have written half a character.
        List<String> lines = new String(Files.readAllBytes(log), UTF_8).lines().toList();
        List<String> last = lines.subList(Math.max(0, lines.size() - LINES), lines.size());
        failure.addSuppressed(new Output(log.getFileName() + "\n" + String.join("\n", last)));
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** Text that is printed with a failure. */
  private static final class Output extends Exception {
    private static final long serialVersionUID = 1;

    Output(String text) {
      super(text, null, false, false);
    }
  }
}
