package io.pacekeeper.benchmarks.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.programs.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A JVM that is told what to do by its standard input, and answers on its standard output. */
public final class DrivenJvm implements AutoCloseable {
  /** What every JVM of a measurement is started with. */
  public static final List<String> FLAGS =
      List.of("-XX:+UseSerialGC", "-Xmx512m", "-XX:-UsePerfData");

  private static final int TIMEOUT_SECONDS = 90;

  private final String name;
  private final Process process;
  private final Writer input;
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  private DrivenJvm(String name, Process process) {
    this.name = name;
    this.process = process;
    this.input = new OutputStreamWriter(process.getOutputStream(), UTF_8);
    Thread.ofPlatform().name("output of " + name).daemon().start(this::read);
  }

  /**
   * Starts a JVM.
   *
   * @param log where its standard error goes
   */
  public static DrivenJvm start(String name, Path log, Class<?> main, List<String> arguments)
      throws IOException {
    return start(name, log, List.of(), main, arguments);
  }

  /** Starts a JVM with more flags than all have. */
  static DrivenJvm start(
      String name, Path log, List<String> flags, Class<?> main, List<String> arguments)
      throws IOException {
    return startBy(List.of(), name, log, flags, main, arguments);
  }

  /** Starts a JVM through a command that replaces itself with it, such as nsenter. */
  public static DrivenJvm startBy(
      List<String> launcher,
      String name,
      Path log,
      List<String> flags,
      Class<?> main,
      List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(command(flags, main, arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    return new DrivenJvm(name, builder.start());
  }

  static List<String> command(List<String> flags, Class<?> main, List<String> arguments) {
    List<String> all = new ArrayList<>(FLAGS);
    all.addAll(flags);
    all.add("-Dlogback.configurationFile=" + FailoverBenchmark.LOGGING);
    all.add("-Dpacekeeper.log=" + System.getProperty("pacekeeper.log", "WARN"));
    return ChildJvm.command(all, main.getName(), arguments.toArray(String[]::new));
  }

  private void read() {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.add(line);
      }
    } catch (IOException e) {
      // It was killed; what it did not say is missed by whoever waits for it.
    }
  }

  public void say(String line) {
    try {
      input.write(line + "\n");
      input.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(name + " does not listen any more", e);
    }
  }

  /** Returns the next line. */
  String hear() throws InterruptedException {
    return hear(Duration.ofSeconds(TIMEOUT_SECONDS));
  }

  private String hear(Duration timeout) throws InterruptedException {
    String line = lines.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
    if (line == null) {
      throw new IllegalStateException(
          name + (process.isAlive() ? " says nothing" : " ended, with " + process.exitValue()));
    }
    return line;
  }

  /** Returns the words of the next line, which has to begin with this one. */
  public List<String> hear(String first) throws InterruptedException {
    return hear(first, Duration.ofSeconds(TIMEOUT_SECONDS));
  }

  /** The same for an answer that may take longer. */
  public List<String> hear(String first, Duration timeout) throws InterruptedException {
    String line = hear(timeout);
    List<String> words = List.of(line.split(" "));
    if (!words.get(0).equals(first)) {
      throw new IllegalStateException(name + " should say " + first + ", but says: " + line);
    }
    return words;
  }

  /** Returns the resident memory of the processes that it has started, as Linux reports it. */
  long kilobytesOfChildren() throws IOException {
    long sum = 0;
    for (ProcessHandle child : process.children().toList()) {
      sum += status(child.pid(), "VmRSS");
    }
    return sum;
  }

  /** Returns its own resident memory. */
  long kilobytes() throws IOException {
    return status(pid(), "VmRSS");
  }

  long threads() throws IOException {
    return status(pid(), "Threads");
  }

  long pid() {
    return process.pid();
  }

  private static long status(long pid, String field) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Sends a signal such as STOP, unless it has ended. */
  public void signal(String signal) throws IOException, InterruptedException {
    ChildJvm.signal(process, signal);
  }

  /** Ends it with SIGKILL. */
  void kill() {
    process.destroyForcibly();
  }

  /** Ends it with SIGKILL, and before it whatever it has started, so that nobody sees it die. */
  public void killWithChildren() throws InterruptedException {
    List<ProcessHandle> children = process.descendants().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    close();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
    ChildJvm.awaitEnd(process);
  }
}
