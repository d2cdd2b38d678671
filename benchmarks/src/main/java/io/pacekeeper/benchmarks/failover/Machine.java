package io.pacekeeper.benchmarks.failover;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The machine that measured, and how busy it was, for whoever reads the figures. */
public final class Machine {
  private final List<Double> loads = new ArrayList<>();

  /** Notes how busy it is. */
  public void sample() {
    loads.add(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }

  public List<String> describe(String script, String[] args)
      throws IOException, InterruptedException {
    return List.of(
        "Machine: "
            + Runtime.getRuntime().availableProcessors()
            + " cores of "
            + processor()
            + ", "
            + System.getProperty("os.name")
            + " "
            + System.getProperty("os.version")
            + ", JDK "
            + System.getProperty("java.vendor")
            + " "
            + Runtime.version()
            + ", JVM flags "
            + String.join(" ", DrivenJvm.FLAGS),
        "Load average of the last minute, before each repetition and at the end: "
            + Summary.of(loads),
        "Commit: " + commit(),
        "Command: benchmarks/" + script + " " + String.join(" ", args));
  }

  private static String processor() throws IOException {
    Path file = Path.of("/proc/cpuinfo");
    return (Files.exists(file) ? Files.readString(file) : "")
        .lines()
        .filter(line -> line.startsWith("model name"))
        .map(line -> line.replaceFirst(".*?: ", ""))
        .findFirst()
        .orElse(System.getProperty("os.arch"));
  }

  private static String commit() throws IOException, InterruptedException {
    ProcessBuilder git = new ProcessBuilder("git", "describe", "--always", "--dirty");
    ProgramExecution execution = ProgramExecution.of(git, "", Duration.ofMinutes(1));
    return execution.status() == 0 ? execution.out().strip() : "unknown";
  }
}
