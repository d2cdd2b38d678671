package io.pacekeeper.lab.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.collect.Lists;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few faults on each store, where the machine can make network namespaces. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs network namespaces")
@Tag("thorough")
@Isolated
class FaultLabTest {
  /** What {@code lab/run} ends with where it cannot run. */
  private static final int CANNOT = 77;

  @TempDir Path folder;

  @Test
  void nothingIsActiveTwiceWhenRealProcessesBreakInARealNetwork() throws Exception {
    run("--minutes 1 --steps 3 --seed 28 --faults paused-long,frozen-together,cut-to-store");
  }

  @Test
  void nothingIsActiveTwiceWhenPostgresqlBreaksOrIsReplaced() throws Exception {
    run(
        "--store postgresql --minutes 3 --steps 8 --seed 28 --faults paused-long,database-restarted,"
            + "database-crashed,database-frozen,database-cut,promotion-lossy,promotion-lossless,switchover");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "postgresql"})
  void theApplicationPassesItsAuditAcrossDeploymentsAndCrashesWithTheDefaults(String store)
      throws Exception {
    String report =
        run(
            "--store "
                + store
                + " --lease default --minutes 3 --steps 4 --seed 1 --faults deployment,rollback,node-killed,node-and-companion-killed");

    assertThat(report).contains("changes of their number: 1.");
  }

  private String run(String options) throws Exception {
    Path output = folder.resolve("output");
    String script = Path.of("..", "lab", "run").toAbsolutePath().normalize().toString();
    ProcessBuilder builder =
        new ProcessBuilder(Lists.asList(script, options.split(" ")))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("LAB_CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process lab = builder.start();
    boolean ended = lab.waitFor(10, TimeUnit.MINUTES);
    if (!ended) {
      // It clears up after itself.
      lab.destroy();
      lab.waitFor(1, TimeUnit.MINUTES);
    }
    String said = Files.readString(output, UTF_8);
    assumeThat(lab.exitValue()).as(said.strip()).isNotEqualTo(CANNOT);
    System.out.println(said);
    assertThat(ended).as("it ends in time").isTrue();
    assertThat(lab.exitValue()).as(said).isZero();
    return said;
  }
}
