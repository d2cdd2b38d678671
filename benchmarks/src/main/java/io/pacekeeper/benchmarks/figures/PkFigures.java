package io.pacekeeper.benchmarks.figures;

import io.pacekeeper.api.internal.process.ProgramExecution;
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

/** Times the script {@code pk}. */
final class PkFigures {
  private PkFigures() {}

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
