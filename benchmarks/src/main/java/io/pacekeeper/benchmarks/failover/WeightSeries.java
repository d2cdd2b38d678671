package io.pacekeeper.benchmarks.failover;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.benchmarks.jobs.Peers;
import io.pacekeeper.benchmarks.outages.PlainNode;
import io.pacekeeper.programs.Ensemble;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an application with six idle services pays for each library: jars, threads and memory. */
public final class WeightSeries {
  private static final int TRIALS = 3;

  /** Longer than the warm-up lasts, and than an idle thread is kept. */
  private static final Duration REST = Duration.ofSeconds(70);

  /** With the default young generation, the resident memory is mostly garbage of the start. */
  private static final String SMALL_YOUNG_GENERATION = "-Xmn8m";

  private enum Library {
    ZOOKEEPER("`ha-zookeeper`"),
    POSTGRESQL("`ha-postgresql`"),
    LATCH("`LeaderLatch`"),
    DB_SCHEDULER("db-scheduler");

    private final String title;

    Library(String title) {
      this.title = title;
    }
  }

  /** One JVM at rest. Sizes are in megabytes. */
  private record Weight(long threads, double resident, double companion, double liveHeap) {}

  private final Map<Library, List<Weight>> weights = new EnumMap<>(Library.class);

  private WeightSeries() {}

  /** Starts all JVMs one after the other, each as a cluster of its own, and lets them rest. */
  public static WeightSeries measure(Path folder) throws Exception {
    WeightSeries series = new WeightSeries();
    Map<Library, List<DrivenJvm>> jvms = new EnumMap<>(Library.class);
    try (Ensemble ensemble = EnsembleServer.start(1, folder);
        PostgresStore postgres = PostgresStore.start()) {
      try {
        for (Library library : Library.values()) {
          for (int trial = 0; trial < TRIALS; trial++) {
            String store =
                library == Library.POSTGRESQL ? postgres.connectString() : ensemble.connectString();
            DrivenJvm jvm = start(library, library.name() + trial, store, folder);
            jvms.computeIfAbsent(library, key -> new ArrayList<>()).add(jvm);
            jvm.hear("ready");
            jvm.say("");
          }
        }
        TimeUnit.SECONDS.sleep(REST.toSeconds());
        for (Map.Entry<Library, List<DrivenJvm>> each : jvms.entrySet()) {
          for (DrivenJvm jvm : each.getValue()) {
            series.weights.computeIfAbsent(each.getKey(), key -> new ArrayList<>()).add(weigh(jvm));
          }
        }
      } finally {
        for (DrivenJvm jvm : jvms.values().stream().flatMap(List::stream).toList()) {
          jvm.killWithChildren();
        }
      }
    }
    return series;
  }

  private static DrivenJvm start(Library library, String name, String store, Path folder)
      throws IOException {
    Path log = folder.resolve(name + ".log");
    List<String> flags = List.of(SMALL_YOUNG_GENERATION);
    if (library == Library.DB_SCHEDULER) {
      return DrivenJvm.start(name, log, flags, Peers.class, List.of(name));
    }
    String setting = library == Library.LATCH ? "LATCH" : "DEFAULTS";
    String evidence = folder.resolve(name).toString();
    return DrivenJvm.start(
        name, log, flags, PlainNode.class, List.of(setting, store, name, "n1", evidence));
  }

  /** Reads the heap last, because jcmd adds a thread and collects the garbage. */
  private static Weight weigh(DrivenJvm jvm) throws IOException, InterruptedException {
    long threads = jvm.threads();
    double resident = jvm.kilobytes() / 1024.0;
    double companion = jvm.kilobytesOfChildren() / 1024.0;
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    ProcessBuilder histogram =
        new ProcessBuilder(jcmd, String.valueOf(jvm.pid()), "GC.class_histogram");
    String text = ProgramExecution.of(histogram, "", Duration.ofMinutes(1)).out().strip();
    long bytes = Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
    return new Weight(threads, resident, companion, bytes / 1024.0 / 1024);
  }

  /** Compares the resident memory of a node on ZooKeeper with that of the latches. */
  public Comparison memory() {
    return new Comparison(
        "resident memory of the application's JVM at rest with `%s`, in MB"
            .formatted(SMALL_YOUNG_GENERATION),
        of(Library.ZOOKEEPER, Weight::resident),
        Library.LATCH.title,
        of(Library.LATCH, Weight::resident));
  }

  /**
   * Returns the table of all libraries, without the figures of {@link #memory}.
   *
   * @param classPaths has a file for each library, such as {@code latch.txt}, with its class path
   */
  public List<String> table(Path classPaths) throws IOException {
    List<String> rows = new ArrayList<>();
    rows.add(
        "| six services at rest | jars | their MB | threads of the JVM | live heap, MB | resident, MB | companion, resident MB |");
    rows.add("|---|---|---|---|---|---|---|");
    for (Library library : Library.values()) {
      Path file = classPaths.resolve(library.name().toLowerCase(Locale.ROOT) + ".txt");
      List<File> jars =
          Stream.of(Files.readString(file).strip().split(":")).map(File::new).toList();
      if (!jars.stream().allMatch(File::isFile)) {
        throw new IllegalStateException(file + " names something else than jars");
      }
      Summary companion = of(library, Weight::companion);
      boolean compared = library == Library.ZOOKEEPER || library == Library.LATCH;
      rows.add(
          Stream.of(
                  library.title,
                  jars.size(),
                  Summary.text(jars.stream().mapToLong(File::length).sum() / 1024.0 / 1024),
                  of(library, Weight::threads),
                  Summary.text(of(library, Weight::liveHeap).median()),
                  compared ? "see above" : of(library, Weight::resident),
                  companion.median() == 0 ? "" : companion)
              .map(String::valueOf)
              .collect(Collectors.joining(" | ", "| ", " |")));
    }
    return rows;
  }

  private Summary of(Library library, ToDoubleFunction<Weight> figure) {
    return Summary.of(
        requireNonNull(weights.get(library)).stream().map(figure::applyAsDouble).toList());
  }
}
