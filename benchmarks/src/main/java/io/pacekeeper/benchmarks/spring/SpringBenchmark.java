package io.pacekeeper.benchmarks.spring;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.benchmarks.failover.DrivenJvm;
import io.pacekeeper.benchmarks.failover.EnsembleServer;
import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.benchmarks.failover.Summary;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.programs.Ensemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The program of {@code benchmarks/spring}, which describes the method. */
public final class SpringBenchmark {
  /** Long enough for the node's warm-up, and for the companion to give memory back. */
  private static final Duration REST = Duration.ofSeconds(15);

  private final Path folder;
  private final String servers;
  private final ListMultimap<Variant, Trial> trials = ArrayListMultimap.create();

  private record Trial(double millis, double megabytes, double millisWithCache) {}

  private record Start(double millis, double megabytes) {}

  private SpringBenchmark(Path folder, String servers) {
    this.folder = folder;
    this.servers = servers;
  }

  /** Takes the folder with the class paths, and the number of trials. */
  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]).toAbsolutePath();
    Machine machine = new Machine();
    try (Ensemble ensemble = EnsembleServer.start(1, folder)) {
      SpringBenchmark benchmark = new SpringBenchmark(folder, ensemble.connectString());
      benchmark.prepare();
      for (int trial = 0; trial < Integer.parseInt(args[1]); trial++) {
        machine.sample();
        benchmark.measureEach();
      }
      benchmark.print();
    }
    machine.describe("spring", new String[] {args[1]}).forEach(System.out::println);
  }

  /** Creates the clusters, and writes the AOT caches. */
  private void prepare() throws Exception {
    for (Variant variant : Variant.values()) {
      variant.writeJar(folder);
      start(variant, List.of("-XX:AOTCacheOutput=" + cache(variant)), Duration.ZERO);
    }
  }

  private void measureEach() throws Exception {
    for (Variant variant : Variant.values()) {
      Start plain = start(variant, List.of(), REST);
      // Without the mode, the JVM would silently start without its cache.
      Start cached =
          start(
              variant, List.of("-XX:AOTCache=" + cache(variant), "-XX:AOTMode=on"), Duration.ZERO);
      trials.put(variant, new Trial(plain.millis(), plain.megabytes(), cached.millis()));
    }
  }

  private Path cache(Variant variant) {
    return folder.resolve(variant + ".aot");
  }

  private Start start(Variant variant, List<String> flags, Duration rest) throws Exception {
    Path log = folder.resolve(variant + ".log");
    ProcessBuilder command =
        new ProcessBuilder(command(variant, flags))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    long begun = System.nanoTime();
    Process process = command.start();
    try {
      Waits.await("the service in " + log, () -> startedAt(log).isPresent());
      Thread.sleep(rest);
      ProcessHandle jvm =
          variant.launcher.isEmpty()
              ? process.toHandle()
              : process.children().findFirst().orElseThrow();
      Start start = new Start((startedAt(log).orElseThrow() - begun) / 1e6, megabytes(jvm));
      jvm.destroy();
      Waits.await("the end of " + variant, () -> !process.isAlive());
      return start;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private List<String> command(Variant variant, List<String> flags) {
    List<String> command = new ArrayList<>(variant.launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(DrivenJvm.FLAGS);
    command.addAll(flags);
    command.addAll(
        List.of(
            "-jar",
            variant.jar(folder).toString(),
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.application.name=" + variant.name().toLowerCase(Locale.ROOT),
            "--pacekeeper.servers=" + servers));
    return command;
  }

  private static Optional<Long> startedAt(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.startsWith(WebApplication.STARTED))
        .map(line -> Long.valueOf(line.substring(WebApplication.STARTED.length())))
        .findFirst();
  }

  /** Returns the proportional set size of a JVM and its children. */
  private static double megabytes(ProcessHandle jvm) throws IOException {
    long kilobytes = 0;
    for (ProcessHandle one : Stream.concat(Stream.of(jvm), jvm.descendants()).toList()) {
      kilobytes +=
          Files.readAllLines(Path.of("/proc/" + one.pid() + "/smaps_rollup")).stream()
              .filter(line -> line.startsWith("Pss:"))
              .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
              .sum();
    }
    return kilobytes / 1024.0;
  }

  private void print() {
    System.out.println(
        "| | ms until the service runs | ratio | with an AOT cache | ratio | MB | ratio |");
    System.out.println("|---|---|---|---|---|---|---|");
    for (Variant variant : Variant.values()) {
      System.out.printf(
          "| %s | %s | %s | %s |%n",
          variant.title,
          cells(variant, Trial::millis),
          cells(variant, Trial::millisWithCache),
          cells(variant, Trial::megabytes));
    }
    System.out.println();
  }

  /** Returns a figure, and its ratio to the latch's. */
  private String cells(Variant variant, ToDoubleFunction<Trial> figure) {
    Summary own = summary(variant, figure);
    double ratio = own.median() / summary(Variant.LATCH, figure).median();
    return String.format(Locale.ROOT, "%s | %.2f", own, ratio);
  }

  private Summary summary(Variant variant, ToDoubleFunction<Trial> figure) {
    return Summary.of(trials.get(variant).stream().map(figure::applyAsDouble).toList());
  }
}
