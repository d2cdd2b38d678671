package io.pacekeeper.benchmarks.calls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs the benchmarks of this package, and prints one table. JMH's log goes to standard error. */
public final class CallsReport {
  private CallsReport() {}

  /**
   * Runs the benchmarks and prints their table. The arguments are JMH options, such as {@code -f
   * 1}.
   */
  public static void main(String[] args) throws CommandLineOptionException, RunnerException {
    Options given = new CommandLineOptions(args);
    List<String> rows = new ArrayList<>();
    for (int threads = 1; threads <= 2; threads++) {
      Map<String, RunResult> queries = run(given, QueryBenchmark.class, threads);
      for (String call : List.of("isActive", "requireValid", "locate", "ownerOf")) {
        rows.add(row(queries, call, "`" + call + "`", "nanoTime", "`System.nanoTime`"));
      }
      rows.add(
          row(
              queries,
              "hasLeadership",
              "`LeaderLatch.hasLeadership`",
              "nanoTime",
              "`System.nanoTime`"));
    }
    rows.add(
        row(
            run(given, JdbcBenchmark.class, 1),
            "fenced",
            "a write through `FencedJdbc`",
            "unfenced",
            "the same without it"));
    rows.add(
        row(
            run(given, CheckpointBenchmark.class, 1),
            "save",
            "the save of a checkpoint",
            "setData",
            "ZooKeeper's `setData`"));
    rows.add(
        row(
            run(given, HandoverBenchmark.class, 1),
            "release",
            "a handover",
            "closeLatch",
            "`LeaderLatch`"));

    System.out.println("| call | threads | time | allocates | beside | its time | ratio |");
    System.out.println("|---|---|---|---|---|---|---|");
    rows.forEach(System.out::println);
  }

  /** Returns the results by the names of their methods. */
  private static Map<String, RunResult> run(Options given, Class<?> benchmarks, int threads)
      throws RunnerException {
    Options options =
        new OptionsBuilder()
            .parent(given)
            .include(benchmarks.getName())
            .threads(threads)
            .addProfiler(GCProfiler.class)
            .shouldFailOnError(true)
            .build();
    // A runner closes its stream.
    PrintStream log =
        new PrintStream(System.err, true, UTF_8) {
          @Override
          public void close() {}
        };
    Map<String, RunResult> results = new HashMap<>();
    for (RunResult result :
        new Runner(options, OutputFormatFactory.createFormatInstance(log, VerboseMode.NORMAL))
            .run()) {
      results.put(result.getPrimaryResult().getLabel(), result);
    }
    return results;
  }

  private static String row(
      Map<String, RunResult> results, String method, String call, String other, String beside) {
    RunResult own = requireNonNull(results.get(method), method);
    Result<?> base = requireNonNull(results.get(other), other).getPrimaryResult();
    return String.format(
        Locale.ROOT,
        "| %s | %d | %s | %s | %s | %s | %.2f |",
        call,
        own.getParams().getThreads(),
        time(own.getPrimaryResult()),
        allocation(own),
        beside,
        time(base),
        own.getPrimaryResult().getScore() / base.getScore());
  }

  private static String time(Result<?> result) {
    return String.format(
        Locale.ROOT,
        result.getScore() < 100 ? "%.1f ± %.1f %s" : "%,.0f ± %,.0f %s",
        result.getScore(),
        result.getScoreError(),
        result.getScoreUnit().replace("/op", "").replace("us", "µs"));
  }

  /** JMH counts all threads, so that of a single shot would be mostly the server's. */
  private static String allocation(RunResult result) {
    Result<?> bytes = result.getSecondaryResults().get("gc.alloc.rate.norm");
    return bytes == null || result.getParams().getMode() == Mode.SingleShotTime
        ? ""
        : String.format(Locale.ROOT, "%,.0f B", bytes.getScore());
  }
}
