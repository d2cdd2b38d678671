package io.pacekeeper.lab.containers;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The kernel's timer ends no JVM that may go on. Each JVM is process 1 of a container. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "containers need Linux")
class HealthyContainerTest {
  @TempDir Path folder;
  private final List<Trial> trials = new ArrayList<>();

  @BeforeEach
  void requireContainers() throws Exception {
    Container.assumePossible();
  }

  @AfterEach
  void close() throws Exception {
    for (Trial trial : trials) {
      trial.close();
    }
  }

  @Test
  @Tag("slow")
  void eachJvmSurvivesTwoLeasesWithoutTheStore() throws Exception {
    survive(Map.of("lease", "PT8S"), ofSeconds(16));
  }

  @Test
  @Tag("thorough")
  @Timeout(600)
  void withTheDefaultsEachJvmSurvivesTwoMinutesWithoutTheStore() throws Exception {
    survive(Map.of(), ofMinutes(2));
  }

  private void survive(Map<String, String> lease, Duration outage) throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      Map<String, String> common = new HashMap<>(lease);
      common.put("store", zooKeeper.connectString());
      Trial stopping = trial("stopping", common, Map.of("only", "service"));
      Trial running = trial("running", common, Map.of("only", "run"));
      Trial idle = trial("idle", common, Map.of("only", "idle"));
      Trial promised = trial("promised", common, Map.of("only", "service", "peers", "on"));
      stopping.startAlone();
      running.startAlone();
      idle.startAlone();
      promised.prepare();
      Trial.within(ofMinutes(1)).until(() -> List.of("two").equals(promised.details().witnesses()));
      // The standby needs a witness too, because only a node with a lease gives promises.
      Trial.pass(ofSeconds(6));

      idle.first().pause();
      zooKeeper.stop();
      Trial.pass(outage);

      long stoppedAt = stopping.count(ContainedShop.SERVICE);
      assertWorks(promised, ContainedShop.SERVICE);
      assertWorks(running, ContainedShop.RUN);
      assertThat(stopping.count(ContainedShop.SERVICE)).as("it has stopped").isEqualTo(stoppedAt);
      idle.first().resume();
      zooKeeper.start();
      assertWorks(stopping, ContainedShop.SERVICE);
      for (Trial trial : trials) {
        assertThat(trial.first().hasEnded()).as(trial.logs()).isFalse();
        assertThat(trial.first().timers()).isEqualTo(8);
      }
      promised.close(); // Its standby leaves while the store is there.
    }
  }

  private Trial trial(String cluster, Map<String, String> common, Map<String, String> own)
      throws IOException {
    Map<String, String> settings = new HashMap<>(common);
    settings.putAll(own);
    settings.put("cluster", cluster);
    Path pod = Files.createDirectory(folder.resolve(cluster));
    trials.add(new Trial(settings, Container.command(Layout.PROCESS_1, pod), pod));
    return trials.getLast();
  }

  private static void assertWorks(Trial trial, String word) throws IOException {
    long before = trial.count(word);
    Trial.within(ofMinutes(1))
        .untilAsserted(() -> assertThat(trial.count(word)).as(trial.logs()).isGreaterThan(before));
  }

  @Test
  @Tag("slow")
  void theTestKitSetsNoTimer() throws Exception {
    List<String> command = new ArrayList<>(Container.UNSHARE);
    command.addAll(ChildJvm.command(List.of("-XX:-UsePerfData"), UsersTest.class.getName()));

    ChildJvm.Ended ended = ChildJvm.run(folder.resolve("output"), new ProcessBuilder(command));

    assertThat(ended.output()).contains("timers: []").doesNotContain("restricted method");
  }

  static final class UsersTest {
    private UsersTest() {}

    public static void main(String[] args) throws IOException {
      try (TestCluster cluster = TestCluster.inMemory(2)) {
        cluster.start(node -> node.resource(Resource.whileOpen("ledger", _ -> () -> {}).build()));
        cluster.awaitActive("ledger");
        System.out.println("timers: " + Files.readAllLines(Path.of("/proc/self/timers")));
      }
    }
  }
}
