package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.MemoryProvider;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes take their work along from one store to another. */
@Tag("slow")
class ClusterMoveTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration PERIOD = Duration.ofMillis(500);

  @TempDir private Path folder;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final Map<Integer, Long> offsets = new ConcurrentHashMap<>();
  private final Map<Integer, Long> tokens = new ConcurrentHashMap<>();
  private final Set<Integer> active = ConcurrentHashMap.newKeySet();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private final List<Instant> dueTimes = new CopyOnWriteArrayList<>();
  private int shards = 2;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : opened) {
      one.close();
    }
    assertThat(faults).isEmpty();
    assertThat(dueTimes).doesNotHaveDuplicates();
  }

  @Test
  void theMoveOfTheManualKeepsAThousandCheckpointsAndEveryDueTime() throws IOException {
    shards = 1_000;
    String old = server("old");
    String fresh = server("new");
    HaNode node1 = start(ZooKeeperNode.builder(old), "node1");
    start(ZooKeeperNode.builder(old), "forgotten");
    awaitWork();

    String section =
        Files.readString(Path.of("../docs/backups.md")).split("## Move to another store", 2)[1];
    List<String> typed =
        section.split("```", 3)[1].lines().filter(line -> line.startsWith("pk ")).toList();
    assertThat(typed).hasSize(5);
    for (String line : typed.subList(0, 2)) {
      pk(line.substring(3).replace("old:2181", old).replace("new:2181", fresh));
      assertThat(active).hasSize(shards);
    }
    for (String line : typed.subList(2, 5)) {
      pk(line.substring(3).replace("old:2181", old).replace("new:2181", fresh));
      assertThat(active).isEmpty();
    }
    node1.close();
    start(ZooKeeperNode.builder(old), "late");
    await()
        .atMost(TIMEOUT)
        .until(() ->
            PkCall.pk(Map.of(), "cluster", "status", "--store", old)
                .out()
                .contains("late: uses a store that the cluster has left"));
    start(ZooKeeperNode.builder(fresh), "node1");
    start(ZooKeeperNode.builder(fresh), "node2");
    awaitWork();

    List<Instant> all = List.copyOf(dueTimes);
    assertThat(all)
        .as("none is left out")
        .isEqualTo(Stream.iterate(all.get(0), due -> due.plus(PERIOD)).limit(all.size()).toList());
    assertThat(PkCall.pk(Map.of(), "status", "--store", old).out())
        .contains("was moved to another store");
  }

  @Test
  void aNewEnsembleGetsTheCheckpointsOfStoppedNodes() {
    String old = server("old");
    String fresh = server("new");
    HaNode node = start(ZooKeeperNode.builder(old), "node1");
    awaitWork();
    node.close();

    pk("cluster backup shop.backup --store " + old);
    pk("cluster restore shop.backup --store " + fresh);

    start(ZooKeeperNode.builder(fresh), "node1");
    awaitWork();
  }

  @Test
  void whatRanAfterTheBackupOfARunningClusterDoesNotRunAgain() {
    String old = server("old");
    String fresh = server("new");
    HaNode node = start(ZooKeeperNode.builder(old), "node1");
    awaitWork();
    pk("cluster backup shop.backup --store " + old);
    Map<Integer, Long> saved = Map.copyOf(offsets);
    awaitWork();
    node.close();
    offsets.putAll(saved);

    pk("cluster restore shop.backup --source-is-dead --store " + fresh);

    start(ZooKeeperNode.builder(fresh), "node2");
    awaitWork();
  }

  @Test
  void aStandaloneClusterMovesToAnotherKindOfStoreAndBackIntoItsFolder() {
    String local = "standalone://" + folder;
    String memory = "memory://moved";
    MemoryProvider.STORES.put(memory, InMemoryStore.create(TIMEOUT));
    opened.push(() -> MemoryProvider.STORES.remove(memory).close());
    StoreSettings settings = new StoreSettings(memory, null, null, null, null, Map.of());
    start(ZooKeeperNode.standalone(folder), "local");
    start(new NodeConnection(settings, TIMEOUT, folder).newBuilder().awaitSetup(true), "early");
    awaitWork();

    move(local, memory);
    pk("cluster destroy --force --store " + local);
    move(memory, local);
  }

  private void move(String from, String to) {
    pk("cluster retire --store " + from);
    pk("cluster backup shop.backup --force --store " + from);
    pk("cluster restore shop.backup --from " + from + " --store " + to);
    awaitWork();
  }

  private void awaitWork() {
    int before = dueTimes.size();
    await().atMost(TIMEOUT).until(() -> active.size() == shards && dueTimes.size() > before + 1);
  }

  private String server(String name) {
    EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve(name));
    server.start();
    opened.push(server);
    return server.connectString();
  }

  private HaNode start(NodeBuilder<?> builder, String name) {
    HaNode node =
        builder
            .cluster("shop")
            .node(name)
            .companion(Companion.OFF)
            .shutdownHook(false)
            .warmup(false)
            .startupDelay(Duration.ZERO)
            .resource(
                Resource.whileOpen("importer", this::open).shards(shards).checkpoints().build())
            .resource(
                Job.fixedRate("billing", PERIOD, run -> dueTimes.add(run.dueTime()))
                    .catchUp(1_000)
                    .build())
            .start();
    opened.push(node);
    return node;
  }

  private AutoCloseable open(Activation shard) {
    int number = shard.instance();
    long offset = Long.parseLong(shard.checkpoints().get("offset").orElse("0"));
    if (offset != offsets.getOrDefault(number, 0L)
        || shard.fencingToken() <= tokens.getOrDefault(number, 0L)) {
      faults.add(
          "shard %s began at %s with token %s".formatted(number, offset, shard.fencingToken()));
    }
    tokens.put(number, shard.fencingToken());
    advance(shard);
    if (!active.add(number)) {
      faults.add("shard " + number + " ran twice");
    }
    return () -> {
      advance(shard);
      active.remove(number);
    };
  }

  private void advance(Activation shard) {
    long offset = offsets.merge(shard.instance(), 5_000L + shard.instance(), Long::sum);
    shard.checkpoints().save("offset", Long.toString(offset));
  }

  private void pk(String line) {
    String[] words =
        Stream.of(line.split(" +"))
            .map(word -> word.equals("shop.backup") ? folder.resolve(word).toString() : word)
            .toArray(String[]::new);
    PkCall call = PkCall.pk(Map.of(), words);
    assertThat(call.status()).as("%s: %s", line, call.err()).isZero();
  }
}
