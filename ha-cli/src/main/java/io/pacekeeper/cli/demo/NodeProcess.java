package io.pacekeeper.cli.demo;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A JVM of the demonstration: one node. */
final class NodeProcess {
  /** The class archive of pk fits the nodes too, because they have the same native access. */
  private static final Pattern ARCHIVE_OPTION =
      Pattern.compile("-XX:SharedArchiveFile=.*|-XX:\\+VerifySharedSpaces");

  private final String node;
  private final Path log;
  private final Process process;

  private NodeProcess(String node, Path log, Process process) {
    this.node = node;
    this.log = log;
    this.process = process;
  }

  /**
   * Starts a node with the class path of this process.
   *
   * @param arguments the arguments of {@link DemoNode}, except for the node's name
   */
  static NodeProcess start(String node, Path folder, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(ARCHIVE_OPTION.asMatchPredicate())
        .forEach(command::add);
    command.addAll(
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "-Xmx64m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            // Otherwise each JVM would leave a file in the system's temporary folder.
            "-XX:-UsePerfData",
            "-Djava.io.tmpdir=" + folder,
            "-Dlogback.configurationFile=io/pacekeeper/cli/demo/node-logback.xml",
            "-cp",
            classPath(),
            DemoNode.class.getName(),
            node));
    command.addAll(arguments);
    Path log = folder.resolve(node + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    // These options are for another JVM, and may name a second collector or a port that is in use.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(builder.environment()::remove);
    return new NodeProcess(node, log, builder.start());
  }

  /**
   * Returns this JVM's class path with absolute entries, because the nodes run in another folder.
   */
  private static String classPath() {
    List<String> entries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      entries.add(new File(entry).getAbsolutePath());
    }
    return String.join(File.pathSeparator, entries);
  }

  String node() {
    return node;
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGKILL, and returns the {@link System#nanoTime} of the kill. */
  long kill() {
    long now = System.nanoTime();
    process.destroyForcibly();
    return now;
  }

  /** Sends SIGKILL to the JVM and to its companion, whose report is no longer needed. */
  void killWithCompanion() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /**
   * Sends SIGTERM through the handle, because {@link Process#destroy} would also close the pipe.
   */
  void terminate() {
    process.toHandle().destroy();
  }

  /** Waits for the process to exit, and returns whether it did in time. */
  boolean awaitExit(Duration timeout) throws InterruptedException {
    return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  int exitStatus() {
    return process.exitValue();
  }

  /** Returns the last lines of the node's log. */
  List<String> lastLines(int count) {
    try {
      List<String> lines = Files.readAllLines(log);
      return lines.subList(Math.max(0, lines.size() - count), lines.size());
    } catch (IOException e) {
      return List.of("(cannot read its log: " + e.getMessage() + ")");
    }
  }
}
