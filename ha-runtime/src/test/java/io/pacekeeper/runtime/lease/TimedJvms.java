package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.programs.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the JVMs of the tests of the kernel's timer. */
public final class TimedJvms {
  /** The words before {@code java} that make it process 1 of a container. */
  private static final String CONTAINER = "unshare --map-root-user --pid --kill-child --mount-proc";

  private TimedJvms() {}

  public static String container() throws IOException, InterruptedException {
    assumeThat(ChildJvm.awaitEnd(new ProcessBuilder("sh", "-c", CONTAINER + " true").start()))
        .as("a pid namespace can be made here")
        .isZero();
    return CONTAINER;
  }

  /** Runs a main until it ends. The wrapper, which may be empty, comes before {@code java}. */
  public static ChildJvm.Ended run(
      Path folder, String wrapper, String options, Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    List<String> flags = words("-Xmx48m -XX:TieredStopAtLevel=1 -XX:-UsePerfData " + options);
    List<String> command =
        Stream.concat(
                words(wrapper).stream(),
                ChildJvm.command(flags, main.getName(), arguments).stream())
            .toList();
    return ChildJvm.run(folder.resolve("output"), new ProcessBuilder(command));
  }

  private static List<String> words(String line) {
    return Stream.of(line.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
  }

  /** Returns the clock of each POSIX timer of this process. 1 is {@code CLOCK_MONOTONIC}. */
  public static List<String> clocksOfTimers() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/timers")).stream()
        .filter(line -> line.startsWith("ClockID: "))
        .map(line -> line.substring("ClockID: ".length()))
        .toList();
  }
}
