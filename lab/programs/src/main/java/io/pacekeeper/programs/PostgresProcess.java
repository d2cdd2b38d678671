package io.pacekeeper.programs;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;

/**
 * A server of PostgreSQL's family, with a temporary folder and a free port. It ends with this JVM,
 * however that ends: its shell waits for the end of its input, which is a pipe from here.
 */
final class PostgresProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * A bash script that starts the server, and stops it when standard input ends. If the server
   * dies, the script exits too, so that {@link #start} can detect the failure. The script addresses
   * the server as the shell job {@code %1}, because a dead server's process id may already belong
   * to another process.
   */
  private static final String UNTIL_THE_END_OF_INPUT =
      """
      exec 3<&0; "$@" &
      while kill -0 $! 2>/dev/null; do read -r -t 0.2 _ <&3; [ $? -gt 128 ] || break; done
      kill -$0 %1 2>/dev/null
      for _ in {1..1500}; do [ -n "$(jobs -pr)" ] || break; sleep 0.1; done
      kill -KILL %1 2>/dev/null
      wait $!\
      """;

  final int port = Ports.reserve();
  final Path folder = Files.createTempDirectory("pacekeeper-postgres");
  private @Nullable Process running;

  PostgresProcess() throws IOException {
    if (isRoot()) {
      // The server refuses to be root.
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
    }
  }

  /** Runs a program in the folder, to its end. */
  void run(String... command) throws IOException, InterruptedException {
    ProgramExecution execution =
        ProgramExecution.of(
            new ProcessBuilder(asItsUser(command))
                .directory(folder.toFile())
                .redirectErrorStream(true),
            "",
            TIMEOUT);
    if (execution.status() != 0) {
      throw new IOException(command[0] + " failed or did not end: " + execution.out());
    }
  }

  /** Starts the server, which this signal stops, and waits until it answers. */
  void start(String signal, Callable<Boolean> answers, String... command) throws IOException {
    List<String> whole = new ArrayList<>(List.of("bash", "-c", UNTIL_THE_END_OF_INPUT, signal));
    whole.addAll(asItsUser(command));
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(whole)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    running = process;
    try {
      Awaitility.await()
          .atMost(TIMEOUT)
          .ignoreExceptionsInstanceOf(SQLException.class)
          .failFast("it has ended", () -> !process.isAlive())
          .until(answers);
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
      throw new IOException(command[0] + " did not start. Its log is:\n" + output, e);
    }
  }

  List<ProcessHandle> processes() {
    return running == null ? List.of() : running.descendants().toList();
  }

  /** Ends all sessions and the server, and keeps the data. */
  void stop() throws IOException, InterruptedException {
    if (running != null) {
      running.getOutputStream().close();
      if (!running.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        running.descendants().forEach(ProcessHandle::destroyForcibly);
        running.destroyForcibly();
      }
      running = null;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while PostgreSQL stopped", e);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static List<String> asItsUser(String... command) {
    List<String> whole = new ArrayList<>();
    if (isRoot()) {
      whole.addAll(
          List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--"));
    }
    whole.addAll(List.of(command));
    return whole;
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }
}
