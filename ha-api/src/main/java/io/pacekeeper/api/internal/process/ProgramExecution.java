package io.pacekeeper.api.internal.process;

import static java.util.Comparator.comparingInt;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One execution of a program to its end. A timeout or an interrupt kills the program, its
 * descendants and its process group. It has a group of its own if its path is absolute and the host
 * has {@code setsid}; without one, a process whose parent has ended is not found.
 *
 * <p>The calling thread reads the output, so that a full pipe never blocks the program. It waits
 * for the end of the program, not of the output, because a daemon can keep that open.
 *
 * @param status the exit status, or {@link #TIMED_OUT}
 * @param out the end of the standard output
 * @param err the end of the standard error
 */
public record ProgramExecution(int status, String out, String err) {
  /** The status of a program that was killed after its timeout. */
  public static final int TIMED_OUT = -1;

  /** Where programs look for other programs: where the services of systemd do. */
  public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** How much of the end of each output is kept. The longest metadata of an agent have 20 KiB. */
  static final int MAX_OUTPUT_BYTES = 128 * 1024;

  /** What a pipe holds. More would block the caller for as long as the program does not read. */
  static final int MAX_INPUT_BYTES = 64 * 1024;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long KILL_TIMEOUT_SECONDS = 5;

  /** Learns the id of a process before that gets its input. If it throws, the process is killed. */
  public interface StartListener {
    /** Is called once the process exists. */
    void started(long pid) throws IOException;
  }

  /** Returns a program that gets a path, a locale and these variables, and none of the JVM's. */
  public static ProcessBuilder builder(List<String> command, Map<String, String> variables) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", PATH, "LC_ALL", "C"));
    builder.environment().putAll(variables);
    return builder;
  }

  /** Runs a program with a standard input. The builder cannot be used again. */
  public static ProgramExecution of(ProcessBuilder program, String input, Duration timeout)
      throws IOException, InterruptedException {
    return of(program, input, timeout, pid -> {});
  }

  /** Runs a program, and reports its process id first. */
  public static ProgramExecution of(
      ProcessBuilder program, String input, Duration timeout, StartListener listener)
      throws IOException, InterruptedException {
    byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_INPUT_BYTES) {
      throw new IOException(
          "the input has %s bytes: leave at most %s".formatted(bytes.length, MAX_INPUT_BYTES));
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    long until = System.nanoTime() + timeout.toNanos();
    Process process = Utf8Environment.start(inOwnGroup(program));
    try (InputStream out = process.getInputStream();
        InputStream err = process.getErrorStream()) {
      boolean ended = false;
      try {
        listener.started(process.pid());
        write(process, bytes);
        ProgramExecution execution = await(process, new Tail(out), new Tail(err), until);
        ended = !execution.timedOut();
        return execution;
      } finally {
        // Before the pipes are closed: that can end the program, and make orphans of its children.
        if (!ended) {
          kill(process.toHandle());
        }
      }
    }
  }

  /** Returns whether the program was killed after its timeout. */
  public boolean timedOut() {
    return status == TIMED_OUT;
  }

  /** Returns this run with asterisks in place of passwords in its output. */
  public ProgramExecution masked(Collection<String> secrets) {
    ProgramExecution execution = this;
    // One password can be a part of another.
    for (String secret : secrets.stream().sorted(comparingInt(each -> -each.length())).toList()) {
      execution =
          new ProgramExecution(
              status, execution.out.replace(secret, "***"), execution.err.replace(secret, "***"));
    }
    return execution;
  }

  /** Returns whether programs get a process group of their own on this host. */
  public static boolean hasGroups() {
    return setsid().isPresent();
  }

  private static Optional<File> setsid() {
    return Stream.of((PATH + ":" + System.getenv().getOrDefault("PATH", "")).split(":"))
        .map(folder -> new File(folder, "setsid"))
        .filter(ProgramExecution::isProgram)
        .findFirst();
  }

  private static boolean isProgram(File file) {
    return file.isAbsolute() && file.isFile() && file.canExecute();
  }

  /**
   * A new process never leads a group, so setsid does not fork: the process id and the exit status
   * are the program's. A missing program is left for Java to report.
   */
  private static ProcessBuilder inOwnGroup(ProcessBuilder program) {
    List<String> command = program.command();
    Optional<File> setsid = setsid();
    if (setsid.isEmpty() || !isProgram(new File(command.get(0)))) {
      return program;
    }
    return program.command(
        Stream.concat(Stream.of(setsid.get().getPath()), command.stream()).toList());
  }

  private static void write(Process process, byte[] input) {
    try (OutputStream in = process.getOutputStream()) {
      in.write(input);
    } catch (IOException e) {
      // The program has ended or has closed its input. Its exit status tells the result.
    }
  }

  private static ProgramExecution await(Process process, Tail out, Tail err, long until)
      throws IOException, InterruptedException {
    long pause = POLL_NANOS;
    while (true) {
      long left = until - System.nanoTime();
      boolean ended = process.waitFor(Math.min(left, pause), TimeUnit.NANOSECONDS);
      // A program that has printed something may be waiting for room in the pipe.
      pause = out.read() + err.read() > 0 ? POLL_NANOS / 20 : POLL_NANOS;
      if (ended || left <= 0) {
        return new ProgramExecution(
            ended ? process.exitValue() : TIMED_OUT, out.text(), err.text());
      }
    }
  }

  /** Kills a process, its descendants, and the group that it leads. */
  public static void kill(ProcessHandle root) throws IOException, InterruptedException {
    // A parent dies first, so that it does not go on with its next command. Its children are
    // listed before that, because they have another parent afterwards.
    Deque<ProcessHandle> left = new ArrayDeque<>(List.of(root));
    while (!left.isEmpty()) {
      ProcessHandle next = left.remove();
      left.addAll(next.children().toList());
      next.destroyForcibly();
    }
    if (hasGroups()) {
      // Java cannot signal a group, but every shell can.
      new ProcessBuilder("/bin/sh", "-c", "kill -s KILL -- -" + root.pid())
          .start()
          .waitFor(KILL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** The end of an output. Reading never blocks. */
  private static final class Tail {
    private final InputStream stream;
    private byte[] kept = new byte[0];

    Tail(InputStream stream) {
      this.stream = stream;
    }

    /** Reads what is there, and returns how many bytes that were. */
    int read() throws IOException {
      byte[] more = stream.readNBytes(stream.available());
      if (more.length > 0) {
        byte[] all = Arrays.copyOf(kept, kept.length + more.length);
        System.arraycopy(more, 0, all, kept.length, more.length);
        kept = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_OUTPUT_BYTES), all.length);
      }
      return more.length;
    }

    String text() {
      return new String(kept, StandardCharsets.UTF_8);
    }
  }
}
