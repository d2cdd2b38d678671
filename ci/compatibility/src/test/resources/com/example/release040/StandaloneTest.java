package com.example.release040;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.AbstractIdleService;
import com.google.common.util.concurrent.Service;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.guava.GuavaResource;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standalone node with a service of Guava, and a tool that is no node. */
class StandaloneTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  static class Heartbeat extends AbstractIdleService {
    @Override
    protected void startUp() {}

    @Override
    protected void shutDown() {}
  }

  @Test
  void aToolStopsTheService(@TempDir Path folder) throws Exception {
    Heartbeat heartbeat = new Heartbeat();
    Resource resource =
        GuavaResource.of("heartbeat", activation -> heartbeat).startTimeout(MINUTE).build();
    try (HaNode node =
        ZooKeeperNode.standalone(folder).shutdownHook(false).resource(resource).join()) {
      assertThat(node.awaitActive("heartbeat", MINUTE)).isTrue();
      assertThat(heartbeat.isRunning()).isTrue();

      String server = "127.0.0.1:" + Files.readString(folder.resolve("port")).strip();
      try (ZooKeeperCluster tool =
          ZooKeeperCluster.builder(server).cluster("standalone").timeout(MINUTE).connect()) {
        assertThat(tool.explain("heartbeat").assignedTo()).isEqualTo("local");
        assertThat(tool.admin().disable("heartbeat").applyAndWaitAsync(MINUTE))
            .succeedsWithin(MINUTE);
      }
      assertThat(heartbeat.state()).isEqualTo(Service.State.TERMINATED);
    }
  }
}
