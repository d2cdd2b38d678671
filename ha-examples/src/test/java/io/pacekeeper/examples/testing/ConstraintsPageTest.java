package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.StartAfter;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The examples of docs/constraints.md do what that page says. */
class ConstraintsPageTest {
  private final TestCluster cluster = TestCluster.inMemory(3);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<Activation> activations = new CopyOnWriteArrayList<>();

  class Service {
    @Start
    public void start(Activation activation) {
      calls.add("start " + activation.resource());
      activations.add(activation);
    }

    @Stop
    public void stop(Activation activation) {
      calls.add("stop " + activation.resource());
    }

    @Monitor(interval = "2s")
    public void check(Activation activation) {}
  }

  @HaResource(value = "ledger", stickiness = 200)
  @Location(node = "node1", score = 100)
  class Ledger extends Service {}

  @HaResource("mail")
  @Location(node = "node1", score = 100)
  class Mail extends Service {}

  @HaResource("archive")
  @Location(rule = "zone ne west", score = -Score.INFINITY)
  class Archive extends Service {}

  @HaResource("invoices")
  @Colocate(with = "ledger")
  @StartAfter("ledger")
  class Invoices extends Service {}

  @HaResource("reports")
  @Colocate(with = "ledger", score = -Score.INFINITY)
  class Reports extends Service {}

  @HaResource(value = "store", group = "catalog", groupPosition = 1)
  class Store extends Service {}

  @HaResource(value = "api", group = "catalog", groupPosition = 2)
  class Api extends Service {}

  @HaResource("cache")
  @Clone(max = 2)
  class Cache extends Service {}

  @HaResource("shard")
  @Clone(max = 6, nodeMax = 3, globallyUnique = true)
  class Shard extends Service {}

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aServiceReturnsToItsNodeUnlessItsStickinessIsHigher() {
    cluster.start(node -> node.resource(new Ledger()).resource(new Mail()));
    assertThat(cluster.awaitActive("ledger")).isEqualTo("node1");
    assertThat(cluster.awaitActive("mail")).isEqualTo("node1");
    cluster.crash("node1");
    String ledger = cluster.awaitMove("ledger", "node1");
    String mail = cluster.awaitMove("mail", "node1");
    cluster.restart("node1");
    assertThat(cluster.awaitMove("mail", mail)).isEqualTo("node1");
    settle();
    assertThat(cluster.activeOn("ledger")).containsExactly(ledger);
  }

  @Test
  void aRuleForbidsOtherNodesButAnInfinitePreferenceDoesNot() {
    Iterator<String> zones = List.of("east", "east", "west").iterator();
    cluster.start(node ->
        node.attribute("zone", zones.next())
            .resource(new Archive())
            .resource(idle("eager").prefers("node3", Score.INFINITY).build()));
    assertThat(cluster.awaitActive("archive")).isEqualTo("node3");
    assertThat(cluster.awaitActive("eager")).isEqualTo("node3");
    cluster.crash("node3");
    cluster.awaitMove("eager", "node3");
    settle();
    assertThat(cluster.activeOn("archive")).isEmpty();
  }

  @Test
  void aDependentFollowsInOrder() {
    cluster.start(node -> node.resource(new Invoices()).resource(new Ledger()));
    assertThat(cluster.awaitActive("invoices")).isEqualTo("node1");
    cluster.node("node1").leave();
    String next = cluster.awaitMove("invoices", "node1");
    assertThat(cluster.activeOn("ledger")).containsExactly(next);
    assertThat(calls)
        .containsExactly(
            "start ledger",
            "start invoices",
            "stop invoices",
            "stop ledger",
            "start ledger",
            "start invoices");
  }

  @Test
  void onlyAFiniteScoreLetsServicesShareTheLastNode() {
    cluster.start(node ->
        node.resource(new Ledger())
            .resource(new Reports())
            .resource(idle("shy").colocate("ledger", -100).build()));
    assertThat(cluster.awaitActive("ledger")).isEqualTo("node1");
    assertThat(cluster.awaitActive("reports")).isNotEqualTo("node1");
    assertThat(cluster.awaitActive("shy")).isNotEqualTo("node1");
    cluster.node("node2").leave();
    cluster.node("node3").leave();
    settle();
    assertThat(cluster.activeOn("ledger")).containsExactly("node1");
    assertThat(cluster.activeOn("reports")).isEmpty();
    assertThat(cluster.activeOn("shy")).containsExactly("node1");
  }

  @Test
  void aFailureInAGroupRestartsTheLaterMembers() {
    cluster.start(node -> node.resource(new Api()).resource(new Store()));
    assertThat(cluster.awaitActive("api")).isEqualTo(cluster.awaitActive("store"));
    assertThat(calls).containsExactly("start store", "start api");
    calls.clear();
    cluster.failMonitor("store");
    assertThat(calls).containsExactly("stop api", "stop store", "start store", "start api");
    calls.clear();
    cluster.failMonitor("api");
    assertThat(calls).containsExactly("stop api", "start api");
  }

  @Test
  void theSpareNodeReplacesALostInstance() {
    cluster.start(node -> node.resource(new Cache()));
    settle();
    assertThat(cluster.activeOn("cache")).hasSize(2);
    cluster.crash(cluster.awaitActive("cache"));
    cluster.await(() -> cluster.activeOn("cache").size() == 2);
    assertThat(activations).hasSize(3).allMatch(activation -> activation.fencingToken() == 0);
  }

  @Test
  void theShardsOfALostNodeGoToTheOthers() {
    cluster.start(node -> node.resource(new Shard()));
    cluster.await(() -> shards().size() == 6);
    cluster.crash("node3");
    assertThat(shards()).hasSize(4);
    cluster.await(() -> shards().size() == 6);
    assertThat(shards()).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5);
  }

  @Test
  void aNodeThatReturnsGetsShardsOnlyWhenTheyAreRestarted() {
    cluster.start(node -> node.resource(new Shard()));
    cluster.await(() -> shards().size() == 6);
    cluster.crash("node1");
    cluster.advance(Duration.ofMinutes(1));
    cluster.restart("node1");
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.activeOn("shard")).containsOnly("node2", "node3");

    cluster.admin().restart("shard").apply();

    assertThat(cluster.activeOn("shard")).containsOnly("node1", "node2", "node3");
  }

  private List<Integer> shards() {
    return activations.stream().filter(Activation::isValid).map(Activation::instance).toList();
  }

  private static Resource.Builder idle(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  /** Gives the cluster time for a move that must not come. */
  private void settle() {
    cluster.advance(Duration.ofSeconds(5));
  }
}
