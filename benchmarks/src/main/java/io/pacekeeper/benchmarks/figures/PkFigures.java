package io.pacekeeper.benchmarks.figures;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.benchmarks.failover.Comparison;
import io.pacekeeper.benchmarks.failover.DrivenJvm;
import io.pacekeeper.benchmarks.failover.EnsembleServer;
import io.pacekeeper.benchmarks.failover.Summary;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.benchmarks.outages.PlainNode;
import io.pacekeeper.programs.Ensemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Times the script {@code pk}. */
final class PkFigures {
  private PkFigures() {}

  /** Runs the demo several times, and returns its outputs. */
  static List<String> demos() throws Exception {
    List<String> outputs = new ArrayList<>();
    for (int trial = 0; trial < 7; trial++) {
      ProcessBuilder demo = new ProcessBuilder("./pk", "demo");
      demo.environment().put("PACEKEEPER_ARCHIVES", ""); // A first demo has no class archive.
      outputs.add(run(demo));
    }
    return outputs;
  }

  /** Returns a row of the headlines. */
  static String sickService(List<String> outputs) {
    return "| time without service when the third failure of its monitor moves a service, in a first `./pk demo`; %s trials | %s ms |"
        .formatted(outputs.size(), gaps("sick", outputs));
  }

  static Comparison demoKill(List<String> outputs) {
    return new Comparison(
            "the kill in a first `./pk demo`",
            gaps("kill9", outputs),
            "its standby",
            gaps("standby", outputs))
        .withTarget(3);
  }

  private static Summary gaps(String step, List<String> outputs) {
    return Summary.of(
        Pattern.compile("RESULT " + step + " .* gap_ms=(\\d+)")
            .matcher(String.join("\n", outputs))
            .results()
            .map(found -> Double.valueOf(found.group(1)))
            .toList());
  }

  /** Returns a row of the headlines. The first calls write the class archive, and do not count. */
  static String status(Path folder) throws Exception {
    List<Double> times = new ArrayList<>();
    try (Ensemble ensemble = EnsembleServer.start(1, folder);
        DrivenJvm node =
            DrivenJvm.start(
                "n1",
                folder.resolve("n1.log"),
                PlainNode.class,
                List.of(
                    "DEFAULTS",
                    ensemble.connectString(),
                    "shop",
                    "n1",
                    folder.resolve("evidence").toString()))) {
      node.hear("ready");
      Waits.awaitIdleJvms();
      for (int trial = -4; trial < 15; trial++) {
        double time = millis(ensemble);
        if (trial >= 0) {
          times.add(time);
        }
      }
      node.killWithChildren();
    }
    return "| `pk status` with six services; %s trials | %s ms |"
        .formatted(times.size(), Summary.of(times));
  }

  private static double millis(Ensemble ensemble) throws Exception {
    ProcessBuilder command = new ProcessBuilder("./pk", "status");
    command
        .environment()
        .putAll(
            Map.of("PACEKEEPER_ZOOKEEPER", ensemble.connectString(), "PACEKEEPER_CLUSTER", "shop"));
    long begun = System.nanoTime();
    run(command);
    return (System.nanoTime() - begun) / 1e6;
  }

  private static String run(ProcessBuilder command) throws Exception {
    ProgramExecution execution = ProgramExecution.of(command, "", Duration.ofMinutes(2));
    if (execution.status() != 0) {
      throw new IllegalStateException(command.command() + " has failed: " + execution);
    }
    return execution.out();
  }
}
