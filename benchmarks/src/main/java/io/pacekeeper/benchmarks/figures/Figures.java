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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The program of {@code benchmarks/figures}. */
public final class Figures {
  private final List<String> lines = new ArrayList<>();

  private Figures() {}

  /** Takes the output of the outages, and the file to write. */
  public static void main(String[] args) throws Exception {
    System.setProperty("logback.configurationFile", FailoverBenchmark.LOGGING);
    Figures figures = new Figures();
    figures.measure(Files.readString(Path.of(args[0])));
    Files.write(Path.of(args[1]), figures.lines);
  }

  private void measure(String outages) throws Exception {
    Path folder =
        Files.createTempDirectory(Path.of("benchmarks", "target").toAbsolutePath(), "figures");
    Machine machine = new Machine();
    FailoverFigures failover = new FailoverFigures(folder, machine);
    Peers.createTables();
    add("| | |\n|---|---|");
    failover.headlines().forEach(this::add);
    add(JobsBenchmark.headline(Files.createDirectory(folder.resolve("jobs"))));
    add(
        "| time without service, with peers and a lease of 3 s; one trial | a lost host %s s; two minutes without ZooKeeper %s s |"
            .formatted(seconds("HOST_LOST", outages), seconds("ZOOKEEPER_DOWN", outages)));
    List<String> demos = PkFigures.demos();
    add(PkFigures.sickService(demos));
    add(PkFigures.status(Files.createDirectory(folder.resolve("pk"))));
    add("\n" + Comparison.HEADER);
    failover.starts().forEach(start -> add(start.row()));
    WeightSeries weight = WeightSeries.measure(Files.createDirectory(folder.resolve("weight")));
    add(weight.memory().row());
    add(PkFigures.demoKill(demos).row());
    failover.warmLeaves().forEach(leave -> add(leave.row()));
    add(failover.largeLeave().row());
    add("");
    weight.table(Path.of("benchmarks", "target", "class-paths")).forEach(this::add);
    add("");
    machine.describe("figures", new String[0]).forEach(line -> add("- " + line));
  }

  private static String seconds(String fault, String outages) {
    Matcher row = Pattern.compile(fault + " \\| ([0-9.]+) \\| 0 \\|").matcher(outages);
    if (!row.find()) {
      throw new IllegalStateException(fault + " has no result without overlaps:\n" + outages);
    }
    return row.group(1);
  }

  private void add(String line) {
    System.err.println(line);
    lines.add(line);
  }
}
