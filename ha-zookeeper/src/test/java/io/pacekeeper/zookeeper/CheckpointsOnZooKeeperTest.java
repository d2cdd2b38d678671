package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkpoints on a real server. */
@Tag("slow")
class CheckpointsOnZooKeeperTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir static Path folder;
  private static EmbeddedZooKeeper server;

  private final String chroot = "/" + UUID.randomUUID();
  private final String parent = chroot + "/shop/checkpoints";
  private final Map<String, Checkpoints> started = new ConcurrentHashMap<>();

  @BeforeAll
  static void startServer() {
    server = new EmbeddedZooKeeper(folder);
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @Test
  void shardsThatReturnFindTheirNumberAndWhatIsTooLargeIsRefused() {
    Resource.Builder tenant = Resource.whileOpen("tenant", shard -> () -> {}).checkpoints();
    try (HaNode node = node("a", 1).resource(tenant.shards(2).build()).join()) {
      await().atMost(MINUTE).until(() -> node.locateAll("tenant").size() == 2);
      node.remove("tenant");
      await().atMost(MINUTE).until(() -> node.status().resourcesConfigured() == 1);

      node.add(tenant.shards(4).build());
      await().atMost(MINUTE).until(() -> node.status().toText().contains("keeps its 2 shards"));

      node.add(Resource.whileOpen("audit", shard -> () -> {}).checkpoints().shards(5_000).build());
      await().atMost(MINUTE).until(() -> node.status().toText().contains("room for 4997"));
    }
  }

  private ZooKeeperNode.Builder node(String name, int services) {
    ZooKeeperNode.Builder node =
        ZooKeeperNode.builder(server.connectString())
            .chroot(chroot)
            .cluster("shop")
            .node(name)
            .companion(Companion.OFF)
            .warmup(false)
            .startupDelay(Duration.ZERO);
    IntStream.range(0, services).forEach(i -> node.resource(service("job" + i)));
    return node;
  }

  private Resource service(String id) {
    return Resource.whileOpen(
            id,
            activation -> {
              started.put(id, activation.checkpoints());
              return () -> started.remove(id);
            })
        .checkpoints()
        .build();
  }

  private void awaitStarted(int count) {
    await().atMost(MINUTE).until(() -> started.size() == count);
  }

  private void saveAll(String value) {
    started.values().stream()
        .map(own -> own.saveAsync(Map.of("k", value)).toCompletableFuture())
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Test
  @Tag("thorough")
  void aThousandSavesShareTheirTransactionsAndReachTheSuccessor() throws Exception {
    try (RawClient raw = new RawClient(server.connectString());
        HaNode first = node("node1", 1_000).join()) {
      awaitStarted(1_000);
      for (int round = 1; round <= 5; round++) {
        long begun = System.nanoTime();
        saveAll("round" + round);
        long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
        Set<Long> transactions = new HashSet<>();
        for (String id : started.keySet()) {
          transactions.add(raw.zooKeeper().exists(parent + "/" + id, false).getMzxid());
        }
        System.out.printf("1,000 saves: %s ms, %s transactions%n", millis, transactions.size());
        assertThat(transactions).hasSizeLessThan(500);
      }

      try (HaNode second = node("node2", 1_000).join()) {
        first.leave().toCompletableFuture().join();
        awaitStarted(1_000);

        assertThat(started.values()).allMatch(own -> own.all().equals(Map.of("k", "round5")));
        assertThat(second.admin().checkpoints()).hasSize(1_000);
      }
    }
  }

  @Test
  void theLargestValuesOutliveAllNodesOfAProtectedCluster() throws Exception {
    String largest = "\1".repeat(4_095); // Six bytes each in JSON: more than a megabyte for all.
    try (HaNode node =
        node("node1", 60).credentials("shop", "a long password".toCharArray()).join()) {
      awaitStarted(60);
      saveAll(largest);
    }

    try (RawClient stranger = new RawClient(server.connectString());
        HaNode node =
            node("node2", 60).credentials("shop", "a long password".toCharArray()).join()) {
      awaitStarted(60);

      assertThat(started.values()).allMatch(own -> largest.equals(own.all().get("k")));
      assertThatThrownBy(() -> stranger.zooKeeper().getData(parent + "/job0", false, null))
          .isInstanceOf(KeeperException.NoAuthException.class);
    }
  }

  @Test
  void oneZnodeThatCannotBeWrittenHoldsUpNoOther() throws Exception {
    try (RawClient raw = new RawClient(server.connectString());
        HaNode node = node("node1", 20).join()) {
      awaitStarted(20);
      raw.zooKeeper().setACL(parent + "/job7", Ids.READ_ACL_UNSAFE, -1);

      assertThatThrownBy(() -> saveAll("1"))
          .hasCauseInstanceOf(CheckpointRefusedException.class)
          .hasMessageContaining("job7");

      await()
          .atMost(MINUTE)
          .until(() ->
              started.values().stream().filter(own -> own.get("k").isPresent()).count() == 19);
    }
  }

  @Test
  void aFullClusterStartsOnlyWhatHasCheckpointsAlready() throws Exception {
    try (RawClient raw = new RawClient(server.connectString());
        HaNode node = node("node1", 1).join()) {
      awaitStarted(1);
      raw.zooKeeper()
          .multi(
              IntStream.range(1, 5_000)
                  .mapToObj(i ->
                      Op.create(
                          parent + "/gone" + i,
                          new byte[0],
                          Ids.OPEN_ACL_UNSAFE,
                          CreateMode.PERSISTENT))
                  .toList());

      node.admin().restart("job0").apply();
      node.add(service("more"));

      // A status can time out behind the read of all those documents.
      await()
          .atMost(MINUTE)
          .ignoreException(HaException.class)
          .until(() -> node.status().toText().contains("which is the limit"));
      assertThat(started).containsOnlyKeys("job0");
    }
  }

  private Op formerJob(String id, int hours, String key) {
    CheckpointsDocument job =
        new CheckpointsDocument(
            1,
            Map.of("job.schedule", "every 1h", key, "0"),
            null,
            Instant.now().minus(Duration.ofHours(hours)),
            0,
            List.of(),
            List.of(),
            null);
    return Op.create(
        parent + "/" + id,
        DocumentFormat.bytes(DocumentFormat.write(job)),
        ZooDefs.Ids.OPEN_ACL_UNSAFE,
        CreateMode.PERSISTENT);
  }

  @Test
  void atTheLimitOnlyJobsThatAreGoneForADayAndHaveNoKeysOfUsersMakeRoom() throws Exception {
    List<String> log = new CopyOnWriteArrayList<>();
    try (RawClient raw = new RawClient(server.connectString());
        HaNode node = node("node1", 1).listener(event -> log.add(event.describe())).join()) {
      awaitStarted(1);
      List<Op> former =
          new ArrayList<>(
              List.of(formerJob("own", 99, "offset"), formerJob("fax", 25, "job.failures")));
      while (former.size() < CheckpointsDocument.MAX_DOCUMENTS - 1) {
        former.add(formerJob("recent" + former.size(), 23, "job.failures"));
      }
      for (List<Op> some : Lists.partition(former, 1_000)) {
        raw.zooKeeper().multi(some);
      }

      node.add(service("fits"));
      awaitStarted(2);
      node.add(service("too-many"));

      await().atMost(MINUTE).until(() -> log.toString().contains("which is the limit"));
      assertThat(log).anyMatch(line -> line.endsWith("declared for a day: fax"));
      assertThat(raw.zooKeeper().getChildren(parent, false))
          .hasSize(CheckpointsDocument.MAX_DOCUMENTS)
          .contains("own", "fits")
          .doesNotContain("fax");
    }
  }
}
