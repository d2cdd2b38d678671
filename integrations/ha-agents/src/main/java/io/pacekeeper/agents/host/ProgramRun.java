package io.pacekeeper.agents.host;

import io.pacekeeper.api.process.Utf8Environment;
import io.pacekeeper.runtime.companion.ProcessStat;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program in a process group of its own. A timeout or an interrupt kills the whole group.
 * The run ends with the program, even if a daemon keeps its output open.
 *
 * @param command the program and its arguments, which no shell interprets
 * @param environment its variables besides the path and the locale; it inherits none
 * @param input its standard input
 */
record ProgramRun(
    List<String> command, Map<String, String> environment, String input, Duration timeout) {
  static final String PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

  /** The program waits for a line, so that it cannot act before its process id is noted. */
  private static final String LAUNCHER = "umask 022; read -r _ && exec ";

  /** How much of the end of each output is kept. The longest metadata have 20 KiB. */
  private static final int KEPT_BYTES = 128 * 1024;

  private static final long POLL_MILLIS = 20;
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  /** The exit status and the output of a program. */
  record Result(int status, String out, String err) {
    /** The status of a program that was killed after its timeout. */
    static final int TIMED_OUT = -1;
  }

  Result run() throws IOException, InterruptedException {
    return run(null);
  }

  /**
   * Runs the program.
   *
   * @param pidFile names the process while it runs. A process that it names already is killed
   *     first: a dead JVM has left it behind.
   */
  Result run(@Nullable Path pidFile) throws IOException, InterruptedException {
    if (pidFile != null) {
      killFormer(pidFile);
    }
    Process process = Utf8Environment.start(builder());
    boolean ended = false;
    try (InputStream out = process.getInputStream();
        InputStream err = process.getErrorStream()) {
      if (pidFile != null) {
        Files.writeString(pidFile, identity(process.pid()));
      }
      try (OutputStream in = process.getOutputStream()) {
        in.write(("\n" + input).getBytes(StandardCharsets.UTF_8));
      }
      Result result = await(process, new Tail(out), new Tail(err));
      ended = result.status() != Result.TIMED_OUT;
      return result;
    } finally {
      // Closing its output may have ended the program by now, but not its children.
      if (!ended) {
        killGroup(process.pid());
        process.destroyForcibly();
      }
    }
  }

  private ProcessBuilder builder() {
    ProcessBuilder builder = new ProcessBuilder().directory(new File("/"));
    Map<String, String> variables = builder.environment();
    variables.clear();
    variables.putAll(Map.of("PATH", PATH, "LC_ALL", "C", "HOME", System.getProperty("user.home")));
    // The shell would drop a name with a hyphen or a dot, so env sets it afterwards.
    StringBuilder restored = new StringBuilder();
    environment.forEach(
        (name, value) -> {
          if (Utf8Environment.isShellName(name)) {
            variables.put(name, value);
          } else {
            String alias = "PACEKEEPER_" + variables.size();
            variables.put(alias + "_NAME", name);
            variables.put(alias + "_VALUE", value);
            restored.append("\"$%1$s_NAME=$%1$s_VALUE\" ".formatted(alias));
          }
        });
    String script = LAUNCHER + (restored.isEmpty() ? "" : "env " + restored) + "\"$@\"";
    return builder.command(
        Stream.concat(Stream.of("setsid", "/bin/sh", "-c", script, "agent"), command.stream())
            .toList());
  }

  private Result await(Process process, Tail out, Tail err)
      throws IOException, InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    while (true) {
      boolean ended = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
      out.read();
      err.read();
      if (ended || System.nanoTime() - until >= 0) {
        return new Result(ended ? process.exitValue() : Result.TIMED_OUT, out.text(), err.text());
      }
    }
  }

  private static void killFormer(Path pidFile) throws IOException, InterruptedException {
    String former = Files.exists(pidFile) ? Files.readString(pidFile) : "";
    if (!former.matches("\\d+ \\d+")) {
      return;
    }
    long pid = Long.parseLong(former.substring(0, former.indexOf(' ')));
    long until = System.nanoTime() + KILL_TIMEOUT.toNanos();
    while (identity(pid).equals(former)) {
      if (System.nanoTime() - until >= 0) {
        throw new IOException("process " + pid + " of an earlier action cannot be killed");
      }
      killGroup(pid);
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Returns the id and the start time of a process, since ids are reused; empty if it is gone. */
  private static String identity(long pid) throws IOException {
    try {
      ProcessStat stat = ProcessStat.read(Long.toString(pid));
      return stat.isGone() ? "" : pid + " " + stat.startTicks();
    } catch (IOException e) {
      if (Files.exists(Path.of("/proc", Long.toString(pid)))) {
        throw e;
      }
      return "";
    }
  }

  /** Java cannot signal a group, but every shell can. */
  private static void killGroup(long pid) throws IOException, InterruptedException {
    new ProcessBuilder("/bin/sh", "-c", "kill -s KILL -- -" + pid)
        .start()
        .waitFor(KILL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public String toString() {
    return String.join(" ", command);
  }

  /** The end of an output. Reading never blocks. */
  private static final class Tail {
    private final InputStream stream;
    private byte[] kept = new byte[0];

    Tail(InputStream stream) {
      this.stream = stream;
    }

    void read() throws IOException {
      byte[] more = stream.readNBytes(stream.available());
      if (more.length > 0) {
        int from = Math.max(0, kept.length - KEPT_BYTES);
        kept = Arrays.copyOfRange(kept, from, kept.length + more.length);
        System.arraycopy(more, 0, kept, kept.length - more.length, more.length);
      }
    }

    String text() {
      return new String(kept, StandardCharsets.UTF_8);
    }
  }
}
