package io.pacekeeper.lab.containers;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.lab.processes.Signals;
import io.pacekeeper.programs.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** {@link ContainedShop} in namespaces of its own for processes and mounts. */
final class Container implements AutoCloseable {
  static final List<String> UNSHARE =
      List.of("unshare", "--pid", "--fork", "--mount-proc", "--kill-child");

  private final Process unshare;
  private final Path output;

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

  /** Returns the command of a container that sees this machine's files, and has a volume. */
  static List<String> command(Layout layout, Path volume) {
    return Stream.of(
            List.of("sh", "-c", "mount --bind \"$0\" /dev/shm && exec \"$@\"", volume.toString()),
            layout.command(),
            ChildJvm.command(List.of("-Djava.io.tmpdir=/dev/shm"), ContainedShop.class.getName()))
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

  /** Continues what is left of it. {@code unshare} stops along with its child. */
  void resume() {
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
    String text = Files.readString(output);
    return text.substring(0, text.lastIndexOf('\n') + 1);
  }

  @Override
  public void close() {
    unshare.children().forEach(ProcessHandle::destroyForcibly);
    unshare.destroyForcibly();
  }
}
