package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A JVM that a test starts and that must end by itself. */
public final class ChildJvm {
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** The result of the JVM. */
  public record Ended(int status, String output) {}

  private ChildJvm() {}

  /** Runs a main class, and writes its output to a file in the folder. */
  public static Ended run(Path folder, Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    return run(folder.resolve(main.getSimpleName() + ".out"), command(main, arguments));
  }

  /** Runs a command, and writes its output to a file. */
  public static Ended run(Path output, ProcessBuilder command)
      throws IOException, InterruptedException {
    int status = statusOf(command.redirectOutput(output.toFile()));
    return new Ended(status, Files.readString(output, StandardCharsets.UTF_8));
  }

  /** Runs a main class whose output nobody reads. */
  public static int runUnread(Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    return statusOf(command(main, arguments));
  }

  private static ProcessBuilder command(Class<?> main, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                JAVA,
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  private static int statusOf(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).start();
    boolean ended = process.waitFor(60, TimeUnit.SECONDS);
    process.destroyForcibly();
    assertThat(ended).as("the JVM ended by itself").isTrue();
    return process.exitValue();
  }
}
