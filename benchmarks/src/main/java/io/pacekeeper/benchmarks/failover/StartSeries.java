package io.pacekeeper.benchmarks.failover;

import com.google.common.collect.Maps;
import io.pacekeeper.benchmarks.outages.PlainNode;
import io.pacekeeper.benchmarks.outages.Setting;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.programs.Ensemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The time from the start of a JVM to its first service, as the only node: in a new cluster, when
 * it is started again, and when it is started again from an AOT cache.
 */
final class StartSeries {
  private StartSeries() {}

  /** Prints a row for each library. They take turns, and their first starts do not count. */
  static void run(Options options, String... args) throws Exception {
    Machine machine = new Machine();
    System.out.println("| | start of the JVM to its first service, ms |");
    measure(options, machine)
        .forEach((library, time) -> System.out.printf("| %s | %s |%n", library, time));
    machine.describe("failover", args).forEach(System.out::println);
  }

  static Map<String, Summary> measure(Options options, Machine machine) throws Exception {
    Map<String, List<Double>> millis = new LinkedHashMap<>();
    try (Ensemble ensemble = EnsembleServer.start(1, options.folder())) {
      for (int round = 0; round <= options.starts(); round++) {
        machine.sample();
        for (Setting library : List.of(Setting.DEFAULTS, Setting.LATCH)) {
          for (String kind : List.of("new", "again", "cached")) {
            List<String> flags = new ArrayList<>(options.flags());
            if (kind.equals("cached")) {
              String use = round == 0 ? "-XX:AOTCacheOutput=" : "-XX:AOTCache=";
              flags.add(use + options.folder().resolve(library + ".aot"));
              if (round > 0) {
                flags.add("-XX:AOTMode=on"); // Or the JVM would silently start without the cache.
              }
            }
            millis
                .computeIfAbsent(library + ", " + kind, key -> new ArrayList<>())
                .add(start(library, library + "-" + round, flags, ensemble, options));
          }
        }
      }
    }
    return Maps.transformValues(millis, all -> Summary.of(all.subList(1, all.size())));
  }

  private static double start(
      Setting library, String name, List<String> flags, Ensemble ensemble, Options options)
      throws Exception {
    Path evidence = Files.writeString(options.folder().resolve(name), "");
    Waits.keepStill();
    long begun = System.nanoTime();
    DrivenJvm jvm =
        DrivenJvm.start(
            name,
            options.folder().resolve(name + ".log"),
            flags,
            PlainNode.class,
            List.of(library.name(), ensemble.connectString(), name, "n1", evidence.toString()));
    try {
      Waits.await("a service", () -> Files.size(evidence) > 0);
      jvm.say("");
      jvm.say("");
      Waits.await("the JVM to leave", () -> !jvm.isAlive());
    } finally {
      jvm.killWithChildren();
    }
    return (EvidenceFile.read(evidence).get(0).nanos() - begun) / 1e6;
  }
}
