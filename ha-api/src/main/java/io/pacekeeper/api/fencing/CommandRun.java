package io.pacekeeper.api.fencing;

import io.pacekeeper.api.fencing.CommandFencingDevice.Passing;
import io.pacekeeper.api.process.Utf8Environment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One run of a program. If the program exceeds its timeout, or if the thread is interrupted, it is
 * killed together with the processes that it started.
 *
 * <p>The calling thread also reads the output, so that a full pipe never blocks the program. It
 * waits for the end of the program, not of the output, because a background process can keep that
 * open.
 */
final class CommandRun {
  private static final String PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

  /** How many bytes of the output are kept, from its end. The metadata of an agent must fit. */
  private static final int KEPT = 64 * 1024;

  /** How many characters of the output are reported. */
  private static final int TOLD = 200;

  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long MAX_HEADSTART_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Process process;
  private final byte[] output = new byte[KEPT];
  private int length;
  private @Nullable String unknown;

  private CommandRun(Process process) {
    this.process = process;
  }

  /**
   * Runs a program, and returns when it has ended.
   *
   * @param command the path of the program, and its arguments
   * @param told the action and its target
   * @param parameters the configured parameters
   * @param timeout how long the caller waits; the program is killed a little earlier, so that its
   *     output can still be reported
   */
  static CommandRun of(
      List<String> command,
      Map<String, String> told,
      Map<String, String> parameters,
      Passing passing,
      Duration timeout)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", PATH);
    environment.put("LC_ALL", "C");
    if (CommandMetadata.isNamed(command.get(0), "fence_")) {
      // Without this, a fence agent gives up after timeouts of its own, such as 20 s for the power.
      environment.put("PCMK_service", "pacemaker-fenced");
    }
    StringBuilder lines = new StringBuilder();
    if (passing == Passing.ENVIRONMENT) {
      environment.putAll(parameters);
      told.forEach(
          (name, value) -> environment.put("FENCING_" + name.toUpperCase(Locale.ROOT), value));
    } else {
      told.forEach((name, value) -> lines.append(name).append('=').append(value).append('\n'));
      parameters.forEach(
          (name, value) -> lines.append(name).append('=').append(value).append('\n'));
    }
    long budget = timeout.toNanos() - Math.min(timeout.toNanos() / 10, MAX_HEADSTART_NANOS);
    long until = System.nanoTime() + budget;
    CommandRun run = new CommandRun(Utf8Environment.start(builder));
    try {
      run.tell(lines.toString());
      run.await(until, timeout);
    } finally {
      run.close();
    }
    return run;
  }

  /** Returns whether the program ended by itself. */
  boolean isOver() {
    return unknown == null;
  }

  /** Returns the exit status, if {@link #isOver}. */
  int exitStatus() {
    return process.exitValue();
  }

  /** Returns why the result is unknown, unless {@link #isOver}. */
  String unknown() {
    return String.valueOf(unknown);
  }

  /** Returns the output that was kept. */
  String output() {
    return new String(output, 0, length, StandardCharsets.UTF_8);
  }

  /** Returns the end of the output, as one line. */
  String lastOutput() {
    String line = output().replaceAll("[\\p{Cntrl}\\s]+", " ").trim();
    return line.length() <= TOLD ? line : "... " + line.substring(line.length() - TOLD);
  }

  private void tell(String lines) {
    try (OutputStream input = process.getOutputStream()) {
      input.write(lines.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The program has ended or does not read its input. Its exit status tells the result.
    }
  }

  private void await(long until, Duration timeout) throws IOException {
    try {
      while (true) {
        long left = until - System.nanoTime();
        if (left <= 0) {
          unknown = "it did not end within " + timeout.toMillis() + " ms and was killed";
          break;
        }
        if (process.waitFor(Math.min(left, LOOK_EVERY_NANOS), TimeUnit.NANOSECONDS)) {
          break;
        }
        read();
      }
    } catch (InterruptedException e) {
      unknown = "it was interrupted and killed";
      Thread.currentThread().interrupt();
    }
    if (unknown != null) {
      kill(process.toHandle());
    }
    read();
  }

  /** Reads the available output, and keeps its end. */
  private void read() throws IOException {
    InputStream printed = process.getInputStream();
    byte[] buffer = new byte[KEPT];
    while (printed.available() > 0) {
      int read = printed.read(buffer, 0, Math.min(buffer.length, printed.available()));
      if (read < 0) {
        return;
      }
      int kept = Math.min(length, KEPT - read);
      System.arraycopy(output, length - kept, output, 0, kept);
      System.arraycopy(buffer, 0, output, kept, read);
      length = kept + read;
    }
  }

  /**
   * Kills a process and its descendants. The children are listed before their parent dies, because
   * they have another parent afterwards.
   */
  private static void kill(ProcessHandle root) {
    Deque<ProcessHandle> left = new ArrayDeque<>(List.of(root));
    while (!left.isEmpty()) {
      ProcessHandle next = left.remove();
      ProcessHandle[] children = next.children().toArray(ProcessHandle[]::new);
      next.destroyForcibly();
      left.addAll(Arrays.asList(children));
    }
  }

  private void close() throws IOException {
    process.getInputStream().close();
    process.getErrorStream().close();
  }
}
