package io.pacekeeper.lab.day;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.lab.processes.Signals;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A terminal in a folder of its own, in which the commands {@code pk} and {@code shop} are known,
 * and {@code kill} and {@code pkill} reach only what was started here and still runs. Runs one
 * command after the other; what they start in the background ends with the terminal.
 */
final class Terminal implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int SECONDS_TO_END = 10;
  private static final String EXPORT = "export ";

  /** Has the shell use the terminal's {@code kill}, and list what it leaves in the background. */
  private static final String PRELUDE = "enable -n kill; trap 'jobs -pr >\"$DAY_JOBS\"' EXIT; ";

  private final Path folder;
  private final Path programs;
  private final Map<String, String> exported = new TreeMap<>();
  private final String host = InetAddress.getLocalHost().getHostName();
  private final List<ProcessHandle> background = new ArrayList<>();
  private int lastStatus;

  /** What a command printed, both outputs in one, and its exit status. */
  record Result(int status, List<String> output) {}

  /**
   * Opens a terminal.
   *
   * @param zooKeeper the servers that {@code localhost:2181} is in what is typed
   */
  Terminal(Path folder, String zooKeeper) throws IOException {
    this.folder = folder;
    this.programs = Files.createDirectories(folder.resolve(".bin"));
    exported.put("DAY_ZOOKEEPER", zooKeeper);
    exported.put("LANG", "C.UTF-8");
    exported.put("TZ", "UTC");
    program(
        "pk",
        "exec %s -Duser.name=alice -cp '%s' io.pacekeeper.cli.Pk \"$@\""
            .formatted(java(64), classPath()));
    // By its first word a node's JVM is found as what was typed to start it.
    program(
        "shop",
        ("exec -a \"shop $1\" %s -cp '%s' io.pacekeeper.examples.ShopNode"
                + " \"$DAY_ZOOKEEPER\" \"$@\" >> \"$1.log\" 2>&1")
            .formatted(java(64), classPath()));
    // An id in a file may be that of another process by now.
    program(
        "kill",
        """
        signal=-TERM status=0
        [[ $1 != -* ]] || { signal=$1; shift; }
        for pid; do
          [[ " $DAY_RUNNING " == *" $pid "* ]] && kill "$signal" "$pid" && continue
          echo "kill: $pid does not run in this terminal" >&2
          status=1
        done
        exit $status\
        """);
    // Another build on this machine may have nodes of the same names.
    program(
        "pkill",
        """
        status=1
        for pid in $(pgrep "${@:2}"); do
          if [[ " $DAY_RUNNING " == *" $pid "* ]]; then kill "$1" "$pid"; status=0; fi
        done
        exit $status\
        """);
  }

  static String java(int megabytes) {
    return Path.of(System.getProperty("java.home"), "bin", "java")
        + " -Xmx"
        + megabytes
        + "m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -XX:-UsePerfData";
  }

  static String classPath() {
    return System.getProperty("java.class.path");
  }

  /** Makes a command known. Its body is a script of bash. */
  void program(String name, String body) throws IOException {
    Path program = programs.resolve(name);
    Files.writeString(program, "#!/bin/bash\n" + body + "\n");
    if (!program.toFile().setExecutable(true)) {
      throw new IOException(program + " cannot be made a program");
    }
  }

  /** Runs what is typed, and waits until it has ended, but for what goes on in the background. */
  Result run(String typed) throws IOException, InterruptedException {
    String command = typed.replace("localhost:2181", exported.get("DAY_ZOOKEEPER"));
    if (command.startsWith(EXPORT)) {
      String[] words = command.substring(EXPORT.length()).split("=", 2);
      exported.put(words[0], words[1]);
      return new Result(0, List.of());
    }
    if (command.equals("echo $?")) {
      return new Result(0, List.of(Integer.toString(lastStatus)));
    }
    Path output = Files.createTempFile(folder, ".output", "");
    Path jobs = Files.createTempFile(folder, ".jobs", "");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", PRELUDE + command).directory(folder.toFile());
    builder.environment().put("DAY_JOBS", jobs.toString());
    builder.environment().put("DAY_RUNNING", String.join(" ", Signals.idsOfLiving(background)));
    builder.environment().putAll(exported);
    builder.environment().merge("PATH", "", (path, none) -> programs + ":" + path);
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    process.getOutputStream().close();
    try {
      if (!process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("'" + typed + "' has not ended within " + TIMEOUT);
      }
    } finally {
      withDescendants(List.of(process.toHandle())).forEach(ProcessHandle::destroyForcibly);
    }
    for (String pid : Files.readAllLines(jobs)) {
      ProcessHandle.of(Long.parseLong(pid)).ifPresent(background::add);
    }
    Files.delete(jobs);
    lastStatus = process.exitValue();
    // Who does it and where is part of what is printed, and is the same everywhere.
    List<String> lines =
        Files.readAllLines(output, UTF_8).stream()
            .map(line -> line.replaceAll("\\b" + Pattern.quote(host) + "\\b", "host1"))
            .toList();
    Files.delete(output);
    return new Result(lastStatus, lines);
  }

  private static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
    return processes.stream()
        .filter(ProcessHandle::isAlive)
        .flatMap(process -> Stream.concat(process.descendants(), Stream.of(process)))
        .toList();
  }

  @Override
  public void close() {
    List<ProcessHandle> all = withDescendants(background);
    // ZooKeeper deletes its data only if it ends in order.
    background.forEach(ProcessHandle::destroy);
    CompletableFuture.allOf(
            all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, SECONDS_TO_END, TimeUnit.SECONDS)
        .join();
    all.forEach(ProcessHandle::destroyForcibly);
  }
}
