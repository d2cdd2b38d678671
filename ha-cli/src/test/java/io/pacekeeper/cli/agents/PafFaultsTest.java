package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.cli.agents.PafFaults.Fault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each kind of fault hits PostgreSQL once, and nobody types a command. {@code -Dpacekeeper.seed}
 * chooses the order, the hosts and the delays, and {@code -Dpacekeeper.faults} can name some kinds.
 */
@Tag("thorough")
class PafFaultsTest {
  @TempDir Path folder;

  /** Returns the folder in which PostgreSQL is installed, which has its {@code bin}. */
  String installation() throws Exception {
    return DatabaseRecipes.postgresPrograms().replaceFirst("/bin$", "");
  }

  @Test
  @Timeout(1700)
  void theDatabaseRepairsItselfAndLosesNoConfirmedWrite() throws Exception {
    long seed = Long.getLong("pacekeeper.seed", new Random().nextInt(1_000_000));
    Random random = new Random(seed);
    List<Fault> faults = new ArrayList<>(Arrays.asList(Fault.values()));
    Collections.shuffle(faults, random);
    faults.removeIf(fault -> !fault.name().matches(System.getProperty("pacekeeper.faults", ".*")));

    try (HostLab lab = new HostLab(folder, PafCluster.AGENT, installation())) {
      PafCluster cluster = new PafCluster(lab);
      cluster.install(installation());
      // The client tries each host, so that it would find a second primary.
      try (NumberWriter client = cluster.start(HostLab.HOSTS.stream().map(lab::address).toList())) {
        System.out.println("seed " + seed + ": " + cluster.ask("host1", "show server_version"));
        PafFaults causes = new PafFaults(cluster, lab, client, random);
        for (Fault fault : faults) {
          long begun = System.nanoTime();
          System.out.println(fault + " begins, with the primary on " + cluster.primary());

          causes.cause(fault);
          causes.awaitRecovery();

          assertThat(cluster.lost(client)).as("lost by %s of seed %d", fault, seed).isEmpty();
          assertThat(client.confirmedByReplacedPrimaries()).isEmpty();
          assertThat(lab.holders()).endsWith(cluster.primary());
          System.out.printf(
              "%s is over after %d s, with %d writes so far%n",
              fault, (System.nanoTime() - begun) / 1_000_000_000, client.confirmed().size());
        }
      } finally {
        cluster.printState();
      }
    }
  }
}
