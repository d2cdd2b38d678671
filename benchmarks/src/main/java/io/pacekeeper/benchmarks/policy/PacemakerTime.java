package io.pacekeeper.benchmarks.policy;

import com.google.common.math.Quantiles;
import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.pacemaker.CibWriter;
import io.pacekeeper.programs.CrmSimulate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The processor time that Pacemaker's own simulator takes to read a cluster, to decide about it and
 * to list what it would do ({@code crm_simulate --run}); it does not play that through.
 */
final class PacemakerTime {

  private static final int TRIALS = 5;

  private final int limitSeconds;

  /** Lets each decision take so long. */
  PacemakerTime(int limitSeconds) {
    this.limitSeconds = limitSeconds;
  }

  /** Returns the median user time in milliseconds, or null if a trial took too long. */
  @Nullable Double userMillis(PolicyInput input) throws IOException, InterruptedException {
    List<Double> trials = new ArrayList<>();
    while (trials.size() < TRIALS) {
      Double millis = trial(input);
      if (millis == null) {
        return null;
      }
      trials.add(millis);
    }
    return Quantiles.median().compute(trials);
  }

  private @Nullable Double trial(PolicyInput input) throws IOException, InterruptedException {
    Path cib = Files.createTempFile("cluster", ".xml");
    try {
      Files.writeString(cib, new CibWriter().write(input));
      ProcessBuilder builder =
          new ProcessBuilder(
              "bash",
              "-c",
              "TIMEFORMAT=%3U; time \"$1\" --run -x \"$2\" > /dev/null 2>&1",
              "time",
              CrmSimulate.program().toString(),
              cib.toString());
      builder.environment().put("LC_ALL", "C");
      // Its default folder for a working copy exists only where Pacemaker is installed.
      builder.environment().put("CIB_shadow_dir", System.getProperty("java.io.tmpdir"));
      ProgramExecution execution =
          ProgramExecution.of(builder, "", Duration.ofSeconds(limitSeconds));
      if (execution.timedOut()) {
        return null;
      }
      List<String> lines = execution.err().strip().lines().toList();
      if (execution.status() != 0 || lines.isEmpty()) {
        throw new IOException(
            "crm_simulate ended with " + execution.status() + ": " + execution.err());
      }
      return 1000 * Double.parseDouble(lines.getLast());
    } finally {
      Files.delete(cib);
    }
  }
}
