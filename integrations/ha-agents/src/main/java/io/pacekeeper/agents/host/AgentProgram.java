package io.pacekeeper.agents.host;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.api.internal.process.Utf8Environment;
import io.pacekeeper.runtime.companion.ProcessStat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program in the surroundings that agents expect: the folder {@code /}, the umask 022 and a home.
 *
 * @param command the program and its arguments, which no shell interprets
 * @param environment its variables besides the path, the locale and the home
 */
record AgentProgram(List<String> command, Map<String, String> environment) {
  private static final String PASSED = "PACEKEEPER_ENV_";
  private static final long POLL_MILLIS = 20;
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Runs an action of a resource. Its tools find its process id in {@code PK_ACTION}.
   *
   * @param pidFile names the process while it runs. A process that it names already is killed
   *     first: a dead JVM has left it behind.
   */
  ProgramExecution run(Path pidFile, Duration timeout) throws IOException, InterruptedException {
    kill(pidFile);
    // The program waits for a line, so that it cannot act before its process id is noted.
    return ProgramExecution.of(
        builder("read -r _ && export PK_ACTION=$$ && "),
        "\n",
        timeout,
        pid -> Files.writeString(pidFile, identity(pid)));
  }

  ProcessBuilder builder() throws IOException {
    return builder("");
  }

  private ProcessBuilder builder(String condition) throws IOException {
    if (!ProgramExecution.hasGroups()) {
      // A part of an action could then outlive its timeout.
      throw new IOException("agents need the program setsid: install util-linux");
    }
    Map<String, String> variables = new HashMap<>(Map.of("HOME", System.getProperty("user.home")));
    variables.putAll(passedOn(System.getenv()));
    // The shell would drop a name with a hyphen or a dot, so env sets it afterwards.
    StringBuilder restored = new StringBuilder();
    environment.forEach((name, value) -> {
      if (Utf8Environment.isShellName(name)) {
        variables.put(name, value);
      } else {
        String alias = "PACEKEEPER_" + variables.size();
        variables.put(alias + "_NAME", name);
        variables.put(alias + "_VALUE", value);
        restored.append("\"$%1$s_NAME=$%1$s_VALUE\" ".formatted(alias));
      }
    });
    String script =
        "umask 022; %sexec %s\"$@\""
            .formatted(condition, restored.isEmpty() ? "" : "env " + restored);
    List<String> all =
        Stream.concat(Stream.of("/bin/sh", "-c", script, "agent"), command.stream()).toList();
    return ProgramExecution.builder(all, variables).directory(new File("/"));
  }

  /** Returns the variables of the node that are meant for its agents, such as a proxy. */
  static Map<String, String> passedOn(Map<String, String> ofNode) {
    Map<String, String> passed = new HashMap<>();
    ofNode.forEach((name, value) -> {
      if (name.startsWith(PASSED) && name.length() > PASSED.length()) {
        passed.put(name.substring(PASSED.length()), value);
      }
    });
    return passed;
  }

  /** Kills the action that a file names, if that still runs. */
  static void kill(Path pidFile) throws IOException, InterruptedException {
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
      Optional<ProcessHandle> process = ProcessHandle.of(pid);
      if (process.isPresent()) {
        ProgramExecution.kill(process.get());
      }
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

  /** Leaves out the environment, which has passwords. */
  @Override
  public String toString() {
    return String.join(" ", command);
  }
}
