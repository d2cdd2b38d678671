package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes at a server with ZooKeeper's default limits. */
@Tag("thorough")
class FiftyThousandResourcesTest {
  private static final int RESOURCES = 50_000;

  private final Map<String, String> active = new ConcurrentHashMap<>();
  private final List<Object> problems = new CopyOnWriteArrayList<>();

  @Test
  void theyStartAndMoveAndNobodyLosesItsConnection(@TempDir Path folder) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (HaNode staying = join(server, "node1")) {
        try (HaNode leaving = join(server, "node2")) {
          awaitActive(RESOURCES);
          assertThat(Set.copyOf(active.values())).containsOnly(staying.name(), leaving.name());
        }
        staying.add(resource("one-more", staying.name()));
        awaitActive(RESOURCES + 1);
        assertThat(Set.copyOf(active.values())).containsOnly(staying.name());
        assertThat(problems).isEmpty();
      }
    }
  }

  private void awaitActive(int count) {
    await().atMost(Duration.ofMinutes(5)).until(active::size, size -> size == count);
  }

  private HaNode join(EmbeddedZooKeeper server, String node) {
    ZooKeeperNode.Builder builder =
        ZooKeeperNode.builder(server.connectString())
            .cluster("large")
            .node(node)
            .lease(Duration.ofMinutes(1))
            .drainTimeout(Duration.ofMinutes(5))
            .companion(Companion.OFF)
            .shutdownHook(false)
            .listener(event -> {
              if (event instanceof ClusterEvent.ConnectionLost
                  || event instanceof ClusterEvent.DocumentUnreadable) {
                problems.add(event);
              }
            });
    for (int number = 0; number < RESOURCES; number++) {
      builder.resource(resource("orders-shard-" + number, node));
    }
    return builder.join();
  }

  private Resource resource(String id, String node) {
    return Resource.whileOpen(
            id,
            activation -> {
              if (active.putIfAbsent(id, node) != null) {
                problems.add(id + " is active twice");
              }
              return () -> active.remove(id, node);
            })
        .build();
  }
}
