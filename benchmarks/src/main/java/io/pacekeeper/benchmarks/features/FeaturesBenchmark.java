package io.pacekeeper.benchmarks.features;

import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.benchmarks.failover.PostgresStore;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.benchmarks.features.Rows.Figure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Measures each store and size in a new cluster. The script describes the method. */
public final class FeaturesBenchmark {
  private FeaturesBenchmark() {}

  public static void main(String[] args) throws Exception {
    Path folder = Path.of("benchmarks/target/features").toAbsolutePath();
    Options options;
    try {
      options = Options.parse(List.of(args));
      if (options.stores().contains("postgresql")) {
        PostgresStore.requireComparable(folder);
      }
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
      return;
    }
    Machine machine = new Machine();
    Table table = run(options, List.of(Path.of("pk").toAbsolutePath().toString()), folder, machine);
    table.lines().forEach(System.out::println);
    System.out.println();
    machine.describe("features", args).forEach(System.out::println);
    System.exit(table.hasSucceeded() ? 0 : 1);
  }

  /**
   * Measures, and reports each figure on the standard error output.
   *
   * @param pk the command that starts {@code pk}
   */
  static Table run(Options options, List<String> pk, Path folder, Machine machine)
      throws Exception {
    Table table = new Table(options.sizes());
    for (String store : options.stores()) {
      for (int size : options.sizes()) {
        machine.sample();
        Consumer<Figure> figures =
            one -> {
              System.err.printf(
                  "%s, %s: %s: %s%n", store, size, one.row(), Table.text(one.millis()));
              table.add(store, size, one);
            };
        if (store.equals("testkit")) {
          new TestKitRows(new Workload(size, options.seed()))
              .measure(new Rows(options, () -> {}, figures));
          continue;
        }
        // An archive has the classes of one store.
        Path archives = Files.createDirectories(folder.resolve(store));
        try (Site site = new Site(store, size, options, archives.resolve("" + size))) {
          measure(site, new Pk(pk, archives, site), new Rows(options, site::settle, figures));
        }
      }
    }
    machine.sample();
    return table;
  }

  private static void measure(Site site, Pk pk, Rows rows) throws Exception {
    site.start(rows);
    pk.writeArchive();
    Waits.awaitIdleJvms();
    PkRows commands = new PkRows(pk, rows, site.workload);
    commands.reads();
    WebRows.measure(pk, rows);
    site.measureJava(rows.figures());
    commands.changes();
  }
}
