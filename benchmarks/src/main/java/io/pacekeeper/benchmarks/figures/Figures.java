package io.pacekeeper.benchmarks.figures;

import io.pacekeeper.benchmarks.failover.Comparison;
import io.pacekeeper.benchmarks.failover.FailoverBenchmark;
import io.pacekeeper.benchmarks.failover.FailoverFigures;
import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.benchmarks.failover.WeightSeries;
import io.pacekeeper.benchmarks.jobs.JobsBenchmark;
import io.pacekeeper.benchmarks.jobs.Peers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The program of {@code benchmarks/figures}. */
public final class Figures {
  private final List<String> lines = new ArrayList<>();

  private Figures() {}

  /** Takes the file to write. */
  public static void main(String[] args) throws Exception {
    System.setProperty("logback.configurationFile", FailoverBenchmark.LOGGING);
    Figures figures = new Figures();
    figures.measure();
    Files.write(Path.of(args[0]), figures.lines);
  }

  private void measure() throws Exception {
    Path folder =
        Files.createTempDirectory(Path.of("benchmarks", "target").toAbsolutePath(), "figures");
    Machine machine = new Machine();
    FailoverFigures failover = new FailoverFigures(folder, machine);
    Peers.createTables();
    add("| | |\n|---|---|");
    add(failover.crashOfOne());
    failover.crashOfMany().forEach(this::add);
    add(JobsBenchmark.headline(Files.createDirectory(folder.resolve("jobs"))));
    add(PkFigures.status(Files.createDirectory(folder.resolve("pk"))));
    add("\n" + Comparison.HEADER);
    failover.starts().forEach(start -> add(start.row()));
    WeightSeries weight = WeightSeries.measure(Files.createDirectory(folder.resolve("weight")));
    add(weight.memory().row());
    failover.warmLeaves().forEach(leave -> add(leave.row()));
    add(failover.largeLeave().row());
    add("");
    weight.table(Path.of("benchmarks", "target", "class-paths")).forEach(this::add);
    add("");
    machine.describe("figures", new String[0]).forEach(line -> add("- " + line));
  }

  private void add(String line) {
    System.err.println(line);
    lines.add(line);
  }
}
