package io.pacekeeper.lab.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.lab.processes.Signals;
import io.pacekeeper.programs.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** {@link ContainedShop} in namespaces of its own for processes and mounts. */
final class Container implements AutoCloseable {
  static final List<String> UNSHARE =
      List.of("unshare", "--pid", "--fork", "--mount-proc", "--kill-child");

  private final Process unshare;
  private final Path output;
  private final String group = "pk-container-" + UUID.randomUUID();
  private boolean frozen;

  Container(List<String> command, String options, Path output) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(UNSHARE.stream(), command.stream()).toList());
    builder
        .environment()
        .put(
            "JAVA_TOOL_OPTIONS",
            "-Xmx96m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData " + options);
    this.unshare = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    this.output = output;
  }

  static void assumePossible() throws IOException, InterruptedException {
    assumeThat(succeeds(String.join(" ", UNSHARE) + " true"))
        .as("a pid namespace can be made here")
        .isTrue();
  }

  static boolean succeeds(String script) throws IOException, InterruptedException {
    return ChildJvm.awaitEnd(new ProcessBuilder("sh", "-c", script).start()) == 0;
  }

  static void assumeFreezer() throws IOException, InterruptedException {
    assumeThat(freezer(List.of("kind"))).as("no cgroup can be made here").isNotEqualTo("none");
  }

  private static String freezer(List<String> arguments) throws IOException, InterruptedException {
    ProcessBuilder script =
        new ProcessBuilder(Stream.concat(Stream.of("./freezer"), arguments.stream()).toList());
    script.environment().put("FREEZER_PREFERS", "v2");
    Process process = script.redirectErrorStream(true).start();
    int status = ChildJvm.awaitEnd(process);
    String output = process.inputReader().readAllAsString().strip();
    assertThat(status).as(output).isZero();
    return output;
  }

  /**
   * Returns the command of a container that sees this machine's files. As in a pod, its {@code
   * /dev/shm} outlives it, and its temporary folder does not. That is read-only for process 1.
   */
  static List<String> command(Layout layout, Path pod) throws IOException {
    String mounts =
        "mount --bind \"$0/shm\" /dev/shm && mount -t tmpfs -o %s tmp \"$0/tmp\" && exec \"$@\""
            .formatted(layout == Layout.PROCESS_1 ? "ro" : "rw");
    Files.createDirectories(pod.resolve("shm"));
    Path temporary = Files.createDirectories(pod.resolve("tmp"));
    return Stream.of(
            List.of("sh", "-c", mounts, pod.toString()),
            layout.command(),
            ChildJvm.command(
                List.of("-Djava.io.tmpdir=" + temporary), ContainedShop.class.getName()))
        .flatMap(List::stream)
        .toList();
  }

  ProcessHandle processOne() {
    return unshare.children().findFirst().orElseThrow();
  }

  ProcessHandle jvm() {
    ProcessHandle process = processOne();
    while (!process.info().command().orElseThrow().endsWith("/java")) {
      process = process.children().findFirst().orElseThrow();
    }
    return process;
  }

  /** Returns how many POSIX timers its JVM has. */
  long timers() throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(jvm().pid()), "timers")).stream()
        .filter(line -> line.startsWith("ID:"))
        .count();
  }

  /** Stops only its JVM. */
  void pause() {
    assertThat(Signals.send("STOP", List.of(jvm()))).isTrue();
  }

  /** Freezes all its processes, as {@code docker pause} does. */
  void freeze() throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("freeze", group));
    arguments.addAll(Signals.idsOfLiving(unshare.descendants().toList()));
    frozen = true;
    assertThat(freezer(arguments)).isEqualTo("FROZEN");
  }

  private void thaw() throws IOException, InterruptedException {
    if (frozen) {
      freezer(List.of("remove", group));
      frozen = false;
    }
  }

  /** Continues what is left of it. {@code unshare} stops along with its child. */
  void resume() throws IOException, InterruptedException {
    thaw();
    Signals.send(
        "CONT", Stream.concat(unshare.descendants(), Stream.of(unshare.toHandle())).toList());
  }

  boolean hasEnded() {
    return !unshare.isAlive();
  }

  int awaitEnd() throws InterruptedException {
    return ChildJvm.awaitEnd(unshare);
  }

  /** Returns the lines that are complete. */
  String output() throws IOException {
    return outputAfter(0);
  }

  /** Returns how many bytes it has written. */
  long written() {
    return output.toFile().length();
  }

  String outputAfter(long bytes) throws IOException {
    byte[] all = Files.readAllBytes(output);
    String text = new String(all, (int) bytes, all.length - (int) bytes, UTF_8);
    return text.substring(0, text.lastIndexOf('\n') + 1);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    unshare.children().forEach(ProcessHandle::destroyForcibly);
    unshare.destroyForcibly();
    thaw();
  }
}
