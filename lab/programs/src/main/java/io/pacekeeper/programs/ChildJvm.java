package io.pacekeeper.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A main that runs in a JVM of its own, with its output in a file. */
@ToolApi
public final class ChildJvm implements AutoCloseable {
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> RUN_FLAGS = List.of("-Xmx128m", "-XX:TieredStopAtLevel=1");

  /** Many JVMs run at once with these. */
  private static final List<String> START_FLAGS =
      List.of(
          "-Xmx64m",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-Dpacekeeper.warmup=" + System.getProperty("pacekeeper.warmup", "true"));

  /** The result of a JVM that has ended by itself. */
  public record Ended(int status, String output) {}

  private final Process process;
  private final Path output;

  private ChildJvm(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  public static ChildJvm start(Path output, Class<?> main, String... arguments) throws IOException {
    return start(output, command(START_FLAGS, main.getName(), arguments));
  }

  /** Starts it as the child of a process that lives on and never asks what became of it. */
  public static ChildJvm startUnreaped(Path output, Class<?> main, String... arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "\"$@\" & exec sleep 600", "unreaped"));
    command.addAll(command(START_FLAGS, main.getName(), arguments));
    return start(output, command);
  }

  /** Starts it by another command, whose arguments are those of java. */
  public static ChildJvm startBy(List<String> by, Path output, Class<?> main, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(by);
    command.addAll(command(START_FLAGS, main.getName(), arguments));
    return start(output, command);
  }

  /** Starts it with another class path than that of this JVM. */
  public static ChildJvm startOn(String classPath, Path output, Class<?> main, String... arguments)
      throws IOException {
    return start(output, commandOn(classPath, START_FLAGS, main.getName(), arguments));
  }

  /** Runs a main that must end by itself, and writes its output to a file in the folder. */
  public static Ended run(Path folder, Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    return run(
        folder.resolve(main.getSimpleName() + ".out"),
        new ProcessBuilder(command(RUN_FLAGS, main.getName(), arguments)));
  }

  /** Runs a command, and writes its output to a file. */
  public static Ended run(Path output, ProcessBuilder command)
      throws IOException, InterruptedException {
    int status = statusOf(command.redirectOutput(output.toFile()));
    return new Ended(status, Files.readString(output, UTF_8));
  }

  /** Runs a main whose output nobody reads. */
  public static int runUnread(Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    return statusOf(new ProcessBuilder(command(RUN_FLAGS, main.getName(), arguments)));
  }

  private static int statusOf(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).start();
    try {
      return awaitEnd(process);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the status of a process, and fails if it does not end within a minute. */
  public static int awaitEnd(Process process) throws InterruptedException {
    if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException("the JVM " + process.pid() + " has not ended");
    }
    return process.exitValue();
  }

  /** Sends a signal such as STOP, unless the process has ended. */
  public static void signal(Process process, String signal)
      throws IOException, InterruptedException {
    ProcessBuilder kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid());
    if (process.isAlive() && statusOf(kill) != 0 && process.isAlive()) {
      throw new IOException("the JVM " + process.pid() + " did not get SIG" + signal);
    }
  }

  /** Returns the command that runs a main class with the class path of this JVM. */
  public static List<String> command(List<String> flags, String main, String... arguments) {
    return commandOn(CLASS_PATH, flags, main, arguments);
  }

  private static List<String> commandOn(
      String classPath, List<String> flags, String main, String... arguments) {
    return Stream.of(List.of(JAVA), flags, List.of("-cp", classPath, main), List.of(arguments))
        .flatMap(List::stream)
        .toList();
  }

  static ChildJvm start(Path output, List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    return new ChildJvm(process, output);
  }

  public Process process() {
    return process;
  }

  public String output() throws IOException {
    return Files.readString(output, UTF_8);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
