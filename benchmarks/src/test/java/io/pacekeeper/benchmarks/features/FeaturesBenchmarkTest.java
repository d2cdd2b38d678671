package io.pacekeeper.benchmarks.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the rows once at the smallest size, so that a changed command does not break the script. */
@Tag("thorough")
class FeaturesBenchmarkTest {
  @TempDir Path folder;

  private Table run(String stores, String rows) throws Exception {
    return FeaturesBenchmark.run(
        Options.parse(
            List.of("--stores", stores, "--rows", rows, "--sizes", "10", "--repetitions", "1")),
        ChildJvm.command(List.of("-XX:TieredStopAtLevel=1"), "io.pacekeeper.cli.Pk"),
        folder,
        new Machine());
  }

  @Test
  void everyRowSucceedsOnZooKeeperAndInTheTestKit() throws Exception {
    Table table = run("zookeeper,testkit", ".");

    assertThat(table.hasSucceeded()).as(String.join("\n", table.lines())).isTrue();
    assertThat(String.join("\n", table.lines()))
        .contains("| pk status |", "| page: /jobs |", "| Java: move |", "| test kit: rollout |");
  }

  @Test
  void onlyTheChosenRowsRunOnPostgresql() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");

    Table table = run("postgresql", "restore|login");

    assertThat(table.hasSucceeded()).as(String.join("\n", table.lines())).isTrue();
    assertThat(table.lines()).hasSize(4);
  }
}
