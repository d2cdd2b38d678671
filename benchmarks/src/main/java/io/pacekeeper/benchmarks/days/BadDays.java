package io.pacekeeper.benchmarks.days;

import io.pacekeeper.benchmarks.failover.FailoverBenchmark;
import io.pacekeeper.benchmarks.failover.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the days and contenders that its arguments name, or all of them, and prints a table. */
public final class BadDays {
  private static final int TIMEOUT_MINUTES = 15;

  private BadDays() {}

  public static void main(String[] args) throws Exception {
    System.setProperty("logback.configurationFile", FailoverBenchmark.LOGGING);
    List<String> known =
        Stream.concat(Stream.of(Day.values()), Stream.of(Contender.values()))
            .map(Object::toString)
            .toList();
    if (!known.containsAll(List.of(args))) {
      System.err.println("usage: benchmarks/jobs BAD_DAYS [NAME...], with any of " + known);
      System.exit(2);
    }
    Path folder = Files.createTempDirectory(Path.of("benchmarks", "target"), "days");
    System.err.println("The journals and logs are in " + folder);
    Machine machine = new Machine();
    ExecutorService threads = Executors.newCachedThreadPool();
    Map<String, Future<Counts>> trials = new LinkedHashMap<>();
    for (Day day : chosen(Day.values(), args)) {
      for (Contender contender : chosen(Contender.values(), args)) {
        machine.sample();
        Trial trial = new Trial(day, contender, folder.resolve(day + "-" + contender));
        trials.put(day + " | " + contender, threads.submit(trial::run));
        // Trials share their waits, but starts take both processors.
        trial.awaitStart();
      }
    }
    List<String> table = new ArrayList<>(List.of("| day | contender | " + Counts.HEADER + " |"));
    boolean failed = false;
    for (Map.Entry<String, Future<Counts>> trial : trials.entrySet()) {
      String cells;
      try {
        cells = trial.getValue().get(TIMEOUT_MINUTES, TimeUnit.MINUTES).cells();
      } catch (ExecutionException | TimeoutException e) {
        e.printStackTrace();
        cells = "no result: " + e;
        failed = true;
      }
      table.add("| %s | %s |".formatted(trial.getKey(), cells));
    }
    machine.sample();
    Stream.of(machine.describe("jobs BAD_DAYS", args), table)
        .forEach(lines -> System.out.println(String.join("\n", lines) + "\n"));
    System.exit(failed ? 1 : 0);
  }

  private static <E extends Enum<E>> List<E> chosen(E[] all, String[] args) {
    List<E> named = Stream.of(all).filter(one -> List.of(args).contains(one.name())).toList();
    return named.isEmpty() ? List.of(all) : named;
  }
}
