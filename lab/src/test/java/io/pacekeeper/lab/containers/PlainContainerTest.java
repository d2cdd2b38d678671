package io.pacekeeper.lab.containers;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.lab.containers.Trial.Event;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One short case for each kind of pause and each layout, and a restart in a pod. {@link
 * ContainerFailoverTest} has all of them with the default lease, on both stores.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "containers need Linux")
class PlainContainerTest {
  @TempDir Path folder;
  @AutoClose private EmbeddedZooKeeper zooKeeper;

  @BeforeEach
  void startTheStore() throws Exception {
    Container.assumePossible();
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
  }

  @ParameterizedTest
  @CsvSource({"PROCESS_1, PAUSE", "PROCESS_1, SAFEPOINT", "INIT, FULL_HEAP", "GUARD, FREEZE"})
  void aPausedJvmDoesNotWorkBesideItsSuccessor(Layout layout, Event event) throws Exception {
    assumeThat(!layout.has("tini") || Container.succeeds("command -v tini"))
        .as("tini is in the PATH")
        .isTrue();
    if (event == Event.FREEZE) {
      Container.assumeFreezer();
    }
    Map<String, String> settings =
        Map.of("store", zooKeeper.connectString(), "cluster", "shop", "lease", "PT8S");
    try (Trial trial = new Trial(settings, Container.command(layout, folder), folder)) {
      assertThat(trial.prepare().coverage().pauseCovered()).isTrue();

      trial.inflict(event);

      assertThat(trial.lateLines()).as("lines beside the successor: %s", trial.logs()).isZero();
      if (layout == Layout.PROCESS_1) {
        assertThat(trial.first().awaitEnd()).isEqualTo(47);
      } else if (event == Event.FREEZE) {
        assertThat(trial.logs()).contains("it was paused or hung");
      }
    }
  }

  /** Without the proof, the join would wait for the lease, and the job for 11 minutes. */
  @Test
  void aRestartedContainerWithoutAWritableTmpProvesTheDeath() throws Exception {
    Map<String, String> settings = Map.of("store", zooKeeper.connectString(), "cluster", "shop");
    try (Trial trial = new Trial(settings, Container.command(Layout.PROCESS_1, folder), folder)) {
      trial.startAlone();

      trial.inflict(Event.RESTART_5);

      assertThat(trial.timeFromJoinUntil(ContainedShop.JOB, ofSeconds(60)))
          .isLessThan(ofSeconds(15));
      assertThat(trial.logs()).doesNotContain("no proof", "waits to join");
    }
  }
}
