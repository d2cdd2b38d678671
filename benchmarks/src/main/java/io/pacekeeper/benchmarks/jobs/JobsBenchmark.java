package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.benchmarks.failover.EnsembleServer;
import io.pacekeeper.benchmarks.failover.FailoverBenchmark;
import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.benchmarks.failover.PostgresStore;
import io.pacekeeper.benchmarks.failover.Summary;
import io.pacekeeper.benchmarks.jobs.JobNode.Setup;
import io.pacekeeper.programs.Ensemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the setups that its arguments name, or all of them, and prints three tables. */
public final class JobsBenchmark {
  private JobsBenchmark() {}

  public static void main(String[] args) throws Exception {
    System.setProperty("logback.configurationFile", FailoverBenchmark.LOGGING);
    List<String> known = Stream.of(Setup.values()).map(Setup::name).toList();
    if (!known.containsAll(List.of(args))) {
      System.err.println("usage: benchmarks/jobs [SETUP...], with any of " + known);
      System.exit(2);
    }
    Path folder = Files.createTempDirectory(Path.of("benchmarks", "target"), "jobs");
    List<Setup> setups =
        (args.length == 0 ? known : List.of(args)).stream().map(Setup::valueOf).toList();
    if (setups.stream().anyMatch(Setup::isOnPostgres)) {
      try {
        PostgresStore.requireComparable(folder);
      } catch (IllegalArgumentException e) {
        System.err.println(e.getMessage());
        System.exit(2);
      }
    }
    List<String> faults = new ArrayList<>(List.of(Faults.HEADER));
    List<String> load = new ArrayList<>(List.of(Lateness.HEADER));
    List<String> idle = new ArrayList<>(List.of(IdleStatements.HEADER));
    Machine machine = new Machine();
    Peers.createTables();
    try (Ensemble ensemble = EnsembleServer.start(1, folder)) {
      for (Setup setup : setups) {
        machine.sample();
        String cells =
            setup.isOnPostgres() ? onPostgres(setup, folder) : onZooKeeper(setup, folder, ensemble);
        String row = "| %s | %s |".formatted(setup, cells);
        System.err.println(row);
        (setup.isIdle() ? idle : setup.jobs() > 1 ? load : faults).add(row);
      }
    }
    machine.sample();
    Stream.of(machine.describe("jobs", args), faults, load, idle)
        .forEach(lines -> System.out.println(String.join("\n", lines) + "\n"));
  }

  private static String onZooKeeper(Setup setup, Path folder, Ensemble ensemble) throws Exception {
    try (Fleet fleet = new Fleet(setup, folder, node -> ensemble.connectString())) {
      return measure(setup, fleet);
    }
  }

  private static String onPostgres(Setup setup, Path folder) throws Exception {
    try (PostgresStore store = PostgresStore.start()) {
      for (String node : Fleet.NAMES) {
        store.server().query("create role " + node + " login superuser");
      }
      String cells;
      try (Fleet fleet = new Fleet(setup, folder, node -> store.server().url("postgres", node))) {
        cells =
            setup.isIdle()
                ? new IdleStatements(store, fleet).measure(setup.jobs())
                : measure(setup, fleet);
      }
      store.clear();
      return cells;
    }
  }

  private static String measure(Setup setup, Fleet fleet) throws Exception {
    return setup.jobs() > 1 ? Lateness.measure(setup, fleet) : new Faults(fleet).measure();
  }

  /** Measures only the kills, and returns their row for the headline figures. */
  public static String headline(Path folder) throws Exception {
    List<Summary> times = new ArrayList<>();
    try (Ensemble ensemble = EnsembleServer.start(1, folder)) {
      for (Setup setup : List.of(Setup.PACEKEEPER, Setup.SHEDLOCK, Setup.DB_SCHEDULER)) {
        try (Fleet fleet = new Fleet(setup, folder, node -> ensemble.connectString())) {
          times.add(new Faults(fleet).kills());
        }
      }
    }
    return "| from `kill -9` until the next run of a job that is due every second; 3 trials, with timeouts of 10 s | %s ms; ShedLock %s, db-scheduler %s |"
        .formatted(times.get(0), times.get(1), times.get(2));
  }
}
