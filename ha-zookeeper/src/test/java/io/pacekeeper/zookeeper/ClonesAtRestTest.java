package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A clone whose preferred node was in standby: the node gets its instance back, and the others keep
 * theirs.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ClonesAtRestTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private static Path folder;
  private static EmbeddedZooKeeper server;

  private final List<HaNode> nodes = new ArrayList<>();

  /** What the instances did, such as {@code stop c2}. */
  private final List<String> history = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void startServer() {
    server = new EmbeddedZooKeeper(folder);
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"3, false, false", "3, true, false", "3, false, true", "2, true, true"})
  void onlyTheNodeThatComesBackStartsAnInstance(int size, boolean promotable, boolean inCode) {
    String cluster = "rest-%s-%s-%s".formatted(size, promotable, inCode);
    ChangeNote note = new ChangeNote("test", "", Instant.now());
    try {
      for (int i = 1; i <= size; i++) {
        nodes.add(join(cluster, "c" + i, promotable, inCode));
      }
      awaitRest(size, promotable);
      try (ZooKeeperClusterClient client =
          ZooKeeperClusterClient.builder(server.connectString()).cluster(cluster).connect()) {
        if (!inCode) {
          ResourceLocation prefers =
              new ResourceLocation("p1", "cache", LocationConstraint.onNode("c1", 100), null);
          client.change(
              DocumentKey.CONFIG,
              ConfigDocument.EMPTY,
              config -> config.withConstraints(List.of(prefers)));
        }
        Standby.set(client, "c1", true, note);
        awaitRest(size - 1, promotable);
        Standby.set(client, "c1", false, note);
        awaitRest(size, promotable);
      }

      assertThat(history).filteredOn(line -> line.startsWith("stop")).containsExactly("stop c1");
    } finally {
      nodes.parallelStream().forEach(HaNode::close);
    }
  }

  private HaNode join(String cluster, String name, boolean promotable, boolean inCode) {
    Resource.Builder cache = Resource.of("cache", () -> new Cache(name));
    if (inCode) {
      cache.prefers("c1", 100);
    }
    return ZooKeeperNode.builder(server.connectString())
        .cluster(cluster)
        .node(name)
        .startupDelay(Duration.ZERO)
        .companion(Companion.OFF)
        .shutdownHook(false)
        .resource((promotable ? cache.promotable(c -> {}) : cache.cloned(c -> {})).build())
        .join();
  }

  /** Waits until so many instances are active, one is promoted, and nothing more happens. */
  private void awaitRest(int active, boolean promotable) {
    int promoted = promotable ? 1 : 0;
    AtomicReference<List<String>> last = new AtomicReference<>();
    await()
        .atMost(TIMEOUT)
        .during(Duration.ofMillis(300))
        .until(() ->
            history.equals(last.getAndSet(List.copyOf(history)))
                && count("start") - count("stop") == active
                && count("promote") - count("demote") == promoted);
  }

  private long count(String operation) {
    return history.stream().filter(line -> line.startsWith(operation + " ")).count();
  }

  /** Writes down what is done with it. */
  private final class Cache implements ResourceAgent {
    private final String node;

    Cache(String node) {
      this.node = node;
    }

    private void note(String operation) {
      history.add(operation + " " + node);
    }

    @Override
    public void start(Activation activation) {
      note("start");
    }

    @Override
    public void stop() {
      note("stop");
    }

    @Override
    public void promote(Activation activation) {
      note("promote");
    }

    @Override
    public void demote() {
      note("demote");
    }
  }
}
