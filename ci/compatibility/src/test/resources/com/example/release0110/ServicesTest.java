package com.example.release0110;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.StartAfter;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Services from annotations and from the builder: their constraints, state and clones. */
@HaCluster(nodes = 3)
class ServicesTest {
  private final List<String> log = new CopyOnWriteArrayList<>();

  class Service {
    @Start
    public void start(Activation activation) {
      log.add("start " + activation.resource());
    }

    @Stop
    public void stop(Activation activation) {
      log.add("stop " + activation.resource());
    }
  }

  @HaResource("invoices")
  @Colocate(with = "ledger")
  @StartAfter("ledger")
  class Invoices extends Service {}

  @HaResource("archive")
  @Location(rule = "zone ne west", score = -Score.INFINITY)
  class Archive extends Service {}

  @Test
  void servicesKeepTheirConstraintsAfterACrash(TestCluster cluster) {
    Resource reports = idle("reports").colocate("ledger", -Score.INFINITY).after("ledger").build();
    cluster.start(node -> node.resource(new Ledger()).resource(new Invoices()).resource(reports));
    assertThat(cluster.awaitActive("invoices")).isEqualTo("node1");

    cluster.crash("node1");

    String second = cluster.awaitMove("invoices", "node1");
    assertThat(cluster.awaitActive("ledger")).isEqualTo(second);
    assertThat(cluster.awaitActive("reports")).isNotEqualTo(second);
    String west = cluster.addNode(node -> node.attribute("zone", "west").resource(new Archive()));
    assertThat(cluster.awaitActive("archive")).isEqualTo(west);
    cluster.assertAtMostOneActive();
  }

  @HaResource(value = "index", group = "catalog", groupPosition = 1)
  class Index extends Service {}

  @Test
  void aGroupRestartsInItsOrder(TestCluster cluster) {
    Resource.Opener api =
        activation -> {
          log.add("start api");
          return () -> log.add("stop api");
        };
    Resource second = Resource.whileOpen("api", api).group("catalog", 2).build();
    cluster.start(node -> node.resource(second).resource(new Index()));
    String home = cluster.awaitActive("api");
    log.clear();

    cluster.node(home).activation("index").orElseThrow().failed("the index is damaged");

    cluster.await(() -> log.contains("start api"));
    assertThat(log).containsExactly("stop api", "stop index", "start index", "start api");
  }

  private record Line(boolean works) implements AutoCloseable {
    @Override
    public void close() {}
  }

  @Test
  void aServiceMovesAtItsThirdFailedCheck(TestCluster cluster) {
    AtomicInteger starts = new AtomicInteger();
    Resource relay =
        Resource.whileOpen("relay", it -> new Line(starts.incrementAndGet() > 3), Line::works)
            .prefers("node1", 100)
            .avoids("node2")
            .build();
    cluster.start(node -> node.resource(relay));

    cluster.await(() -> starts.get() == 4);

    assertThat(cluster.awaitActive("relay")).isEqualTo("node3");
    assertThat(cluster.node("node3").status().failures())
        .extracting(FailedOperation::node, FailedOperation::operation)
        .contains(tuple("node1", Operation.MONITOR));
  }

  @Test
  void aLoopGoesOnFromItsCheckpoint(TestCluster cluster) {
    Resource.Body body =
        activation -> {
          Checkpoints checkpoints = activation.checkpoints();
          long offset = Long.parseLong(checkpoints.get("offset").orElse("0"));
          while (activation.isValid()) {
            cluster.expectActive("importer");
            checkpoints.save("offset", Long.toString(++offset));
            log.add("batch " + offset);
            activation.timer().pause(Duration.ofHours(1));
          }
        };
    Resource importer = Resource.whileRunning("importer", body).checkpoints().build();
    cluster.start(node -> node.resource(importer));
    cluster.await(() -> log.size() == 1);
    String first = cluster.awaitActive("importer");

    cluster.node(first).release("importer");

    cluster.awaitMove("importer", first);
    cluster.await(() -> log.size() == 2);
    assertThat(log).containsExactly("batch 1", "batch 2");
    assertThat(cluster.admin().checkpoints("importer").get(0).values())
        .isEqualTo(Map.of("offset", "2"));
    cluster.assertAtMostOneActive();
  }

  @HaResource("feed")
  class Feed {
    @Start
    public CompletionStage<?> start() {
      return CompletableFuture.runAsync(() -> log.add("connected"));
    }

    @Stop
    public CompletionStage<?> stop() {
      return CompletableFuture.runAsync(() -> log.add("closed"));
    }

    /** Only the first connection is broken. */
    @Monitor(interval = "10s")
    public CompletionStage<Boolean> works() {
      return log.contains("closed")
          ? CompletableFuture.completedStage(true)
          : CompletableFuture.failedStage(new IOException("no answer"));
    }
  }

  @Test
  void aFailedStageFailsItsOperation(TestCluster cluster) {
    cluster.start(node -> node.resource(new Feed()));

    cluster.await(() -> log.size() == 3);

    cluster.awaitActive("feed");
    assertThat(log).containsExactly("connected", "closed", "connected");
  }

  @HaResource("basket")
  class Basket extends Service {
    @MigrateTo
    public byte[] handOver() {
      return "three apples".getBytes(UTF_8);
    }

    @MigrateFrom
    public void takeOver(byte[] state) {
      log.add(new String(state, UTF_8));
    }
  }

  @Test
  void aPlannedMoveTakesTheStateAlong(TestCluster cluster) {
    cluster.start(node -> node.resource(new Basket()));
    cluster.awaitActive("basket");

    cluster.admin().move("basket").applyAndWait(Duration.ofMinutes(1));

    assertThat(log).containsExactly("start basket", "stop basket", "three apples");
  }

  @HaResource("cache")
  @Clone(max = 2)
  class Cache extends Service {
    @Notify
    public void changed(Notification notification) {
      log.add(notification.when() + " " + notification.operation().name());
    }
  }

  @Test
  void clonesRunOnSeveralNodes(TestCluster cluster) {
    Set<Integer> numbers = ConcurrentHashMap.newKeySet();
    Resource.Opener numbered =
        activation -> {
          numbers.add(activation.instance());
          return () -> {};
        };
    Resource workers =
        Resource.whileOpen("worker", numbered)
            .cloned(clone -> clone.max(4).nodeMax(2).globallyUnique(true))
            .build();
    cluster.start(node -> node.resource(new Cache()).resource(workers));

    cluster.await(() -> numbers.size() == 4 && log.contains("AFTER START"));

    assertThat(numbers).containsExactlyInAnyOrder(0, 1, 2, 3);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(cluster.activeOn("cache")).hasSize(2);
  }

  @HaResource("tenants")
  @Shards(64)
  class Tenants {
    @Start
    public void open(Activation shard) {
      if (shard.owns("acme")) {
        log.add(shard.instance() + " of " + shard.declaredInstances().orElseThrow());
      }
    }

    @Stop
    public void close(Activation shard) {}
  }

  @Test
  void aKeyHasOneOwner(TestCluster cluster) {
    Resource queues = idle("queues").shards(4).build();
    cluster.start(
        node -> node.resource(new Tenants()).resource(queues).attribute("address", "shop:8080"));
    HaNode gateway = cluster.node("node1");

    cluster.await(() -> gateway.ownerOf("tenants", "acme").isPresent());

    ShardOwner owner = gateway.ownerOf("tenants", "acme").orElseThrow();
    assertThat(owner.shard()).isEqualTo(ShardOwner.shardOf("acme", 64)).isEqualTo(16);
    assertThat(owner.address()).isEqualTo("shop:8080");
    assertThat(owner.local()).isEqualTo(owner.node().equals("node1"));
    assertThat(log).containsExactly("16 of 64");
    cluster.await(() -> gateway.locateAll("queues").size() == 4);
  }

  @HaResource("store")
  @Promotable
  class Store extends Service {
    @Promote
    public void promote(Activation activation) {
      activation.promotionScore(Score.INFINITY);
      log.add("promote");
    }

    @Demote
    public void demote() {
      log.add("demote");
    }

    @Monitor(interval = "2s")
    @Monitor(interval = "1s", role = Role.PROMOTED)
    public boolean works() {
      return true;
    }
  }

  @HaResource("timestamps")
  @Colocate(with = "store", withRole = Role.PROMOTED)
  @StartAfter(value = "store", role = Role.PROMOTED)
  class Timestamps extends Service {}

  @Test
  void aServiceFollowsThePrimary(TestCluster cluster) {
    cluster.start(node -> node.resource(new Store()).resource(new Timestamps()));
    String first = cluster.awaitPrimary("store");
    assertThat(cluster.awaitActive("timestamps")).isEqualTo(first);
    log.clear();

    cluster.admin().switchover("store").apply();

    String second = cluster.awaitPrimaryMove("store", first);
    assertThat(cluster.awaitMove("timestamps", first)).isEqualTo(second);
    assertThat(log).containsSubsequence("stop timestamps", "demote", "promote", "start timestamps");
    assertThat(cluster.node(first).role("store")).hasValue(Role.UNPROMOTED);
    cluster.assertAtMostOneActive();
  }

  private final class Replica implements ResourceAgent {
    @Override
    public void start(Activation activation) {}

    @Override
    public void promote(Activation activation) {
      log.add("promote");
    }

    @Override
    public void demote() {}

    @Override
    public void stop() {}

    @Override
    public boolean monitor() {
      return true;
    }
  }

  @Test
  void aReplicaTakesOverAfterAPartition(TestCluster cluster) {
    Resource store =
        Resource.of("store", Replica::new)
            .monitor(Duration.ofSeconds(2), Duration.ofSeconds(1), OnFail.RESTART, Role.PROMOTED)
            .promotable(clone -> clone.max(3))
            .build();
    cluster.start(node -> node.resource(store));
    String first = cluster.awaitPrimary("store");

    cluster.cutOff(first);

    cluster.awaitPrimaryMove("store", first);
    assertThat(log).containsExactly("promote", "promote");
    cluster.assertAtMostOneActive();
  }

  static Resource.Builder idle(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }
}
