package io.pacekeeper.lab.curator;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import io.pacekeeper.lab.curator.Candidate.Release;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real JVMs go from a latch to Pacekeeper and back, one at a time. */
@Tag("thorough")
class RollingMigrationTest {
  private static final ConditionFactory SOON = await().atMost(ofMinutes(1));

  private final Map<String, ChildJvm> jvms = new TreeMap<>();

  @TempDir Path folder;
  private EmbeddedZooKeeper server;
  private String servers;

  @BeforeEach
  void startServer() {
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
    servers = server.connectString();
  }

  @AfterEach
  void stopServer() {
    jvms.values().forEach(ChildJvm::close);
    server.close();
  }

  @Test
  void theWorkNeverOverlapsAlthoughALeaderIsKilledInEachRollout() throws Exception {
    for (String node : List.of("node1", "node2", "node3")) {
      jvms.put(node, Release.CURATOR.startJvm(servers, node, folder));
    }
    for (Release release :
        List.of(Release.BOTH, Release.PACEKEEPER, Release.BOTH, Release.CURATOR)) {
      String leader = worker();
      List<String> followers = jvms.keySet().stream().filter(one -> !one.equals(leader)).toList();
      replace(followers.get(0), release, false);
      replace(leader, release, true);
      replace(followers.get(1), release, false);
    }
    assertThat(Work.journal(folder)).hasSizeGreaterThan(4).doesNotContain("OVERLAP");
  }

  @Test
  void theWorkOverlapsIfTheStepBetweenIsSkipped() throws Exception {
    jvms.put("node1", Release.CURATOR.startJvm(servers, "node1", folder));
    jvms.put("node2", Release.PACEKEEPER.startJvm(servers, "node2", folder));

    SOON.until(() -> Work.journal(folder).contains("OVERLAP"));
  }

  private void replace(String node, Release release, boolean kill) throws Exception {
    try (ChildJvm old = jvms.get(node)) {
      if (kill) {
        old.process().destroyForcibly();
      } else {
        old.process().getOutputStream().close();
      }
      ChildJvm.awaitEnd(old.process());
      SOON.until(() -> !worker().equals(node));
    }
    jvms.put(node, release.startJvm(servers, node, folder));
  }

  private String worker() throws IOException {
    List<String> journal = Work.journal(folder);
    assertThat(journal).doesNotContain("OVERLAP");
    return Iterables.getLast(journal);
  }
}
