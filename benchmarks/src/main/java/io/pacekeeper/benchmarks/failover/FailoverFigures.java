package io.pacekeeper.benchmarks.failover;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.benchmarks.failover.Contender.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The runs of {@link FailoverBenchmark} that are headlines. */
public record FailoverFigures(Path folder, Machine machine) {
  private static final String LATCH = "`LeaderLatch`";

  /** Returns the row for the crash of a JVM with one service. All have our default timeouts. */
  public String crashOfOne() throws Exception {
    Outcome outcome =
        FailoverBenchmark.measure(
            options(
                "--repetitions 5 --resources 1 --steps crash --contenders pacekeeper,postgresql,latch --idle 0s --lease 20s --session-timeout 30s"),
            machine);
    return "| from `kill -9` until one service runs again; 5 trials, with a session timeout of 30 s | %s ms; on PostgreSQL %s; `LeaderLatch` %s |"
        .formatted(
            outcome.of(Contender.PACEKEEPER, 1, Step.CRASH, Metric.TOTAL),
            outcome.of(Contender.POSTGRESQL, 1, Step.CRASH, Metric.TOTAL),
            outcome.of(Contender.LATCH, 1, Step.CRASH, Metric.TOTAL));
  }

  /** Returns the rows for the crash of a JVM with many services, and for their cluster at rest. */
  public List<String> crashOfMany() throws Exception {
    Outcome outcome =
        FailoverBenchmark.measure(
            options(
                "--repetitions 5 --resources 1000 --steps crash --contenders pacekeeper,postgresql,latch,helix --idle 10s --lease 20s"),
            machine);
    return List.of(
        "| from `kill -9` until all of 1,000 services run again; 5 trials, with a session timeout of 2 s | %s ms; on PostgreSQL %s; `LeaderLatch` %s, Helix %s |"
            .formatted(
                crash(outcome, Contender.PACEKEEPER, Metric.TOTAL),
                crash(outcome, Contender.POSTGRESQL, Metric.TOTAL),
                crash(outcome, Contender.LATCH, Metric.TOTAL),
                crash(outcome, Contender.HELIX, Metric.TOTAL)),
        "| writes in a second of those three nodes at rest | %s renewals, and %s others |"
            .formatted(
                crash(outcome, Contender.PACEKEEPER, Metric.IDLE_RENEWALS),
                crash(outcome, Contender.PACEKEEPER, Metric.IDLE_WRITES)),
        "| their znodes and watches | %s and %s; `LeaderLatch` %s and %s |"
            .formatted(
                crash(outcome, Contender.PACEKEEPER, Metric.ZNODES),
                crash(outcome, Contender.PACEKEEPER, Metric.WATCHES),
                crash(outcome, Contender.LATCH, Metric.ZNODES),
                crash(outcome, Contender.LATCH, Metric.WATCHES)));
  }

  private static Summary crash(Outcome outcome, Contender contender, Metric metric) {
    return outcome.of(contender, 1000, Step.CRASH, metric);
  }

  public List<Comparison> starts() throws Exception {
    Map<String, Summary> times = StartSeries.measure(options("--starts 7"), machine);
    return List.of(
        start("the only JVM starts, until its first service", "again", times),
        start(
            "the first JVM of a new cluster starts, which waits for `startupDelay`", "new", times),
        start("the only JVM starts from an AOT cache, and so does the latch", "cached", times));
  }

  private static Comparison start(String what, String kind, Map<String, Summary> times) {
    return new Comparison(
        what,
        requireNonNull(times.get("DEFAULTS, " + kind)),
        LATCH,
        requireNonNull(times.get("LATCH, " + kind)));
  }

  /** By default a node runs 32 stops at once. With more services, a slow stop would count twice. */
  public List<Comparison> warmLeaves() throws Exception {
    return List.of(
        warmLeave("a warm JVM with 32 of 96 services leaves", "0s"),
        warmLeave("the same with stops of 300 ms, less those 300 ms", "300ms"));
  }

  private Comparison warmLeave(String what, String stop) throws Exception {
    List<WarmSeries.Row> rows =
        WarmSeries.measure(
            options(
                "--warm 10 --repetitions 7 --resources 96 --contenders pacekeeper,latch --lease 20s --session-timeout 10s --stop "
                    + stop),
            machine);
    return new Comparison(what, rows.get(0).left(), LATCH, rows.get(1).left());
  }

  public Comparison largeLeave() throws Exception {
    Outcome outcome =
        FailoverBenchmark.measure(
            options(
                "--repetitions 7 --resources 1000 --contenders pacekeeper,latch --steps leave --idle 0s --lease 20s --session-timeout 10s"),
            machine);
    return new Comparison(
        "a fresh JVM with 1,000 services leaves",
        outcome.of(Contender.PACEKEEPER, 1000, Step.LEAVE, Metric.TOTAL),
        LATCH,
        outcome.of(Contender.LATCH, 1000, Step.LEAVE, Metric.TOTAL));
  }

  private Options options(String line) throws IOException {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.addAll(List.of("--folder", Files.createTempDirectory(folder, "failover").toString()));
    return Options.parse(words.toArray(String[]::new));
  }
}
