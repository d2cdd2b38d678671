package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that moves takes its state along, and is never active twice for that. */
@HaCluster(nodes = 3)
class LiveMigrationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile Callable<byte[]> leaving = () -> new byte[] {42};
  private volatile boolean refusesState;

  @HaResource("cart")
  public final class Cart implements ResourceAgent {
    @Start
    @Override
    public void start(Activation activation) {
      calls.add("start");
    }

    @Stop
    @Override
    public void stop() {
      calls.add("stop");
    }

    @MigrateTo(timeout = "2s")
    @Override
    public byte[] migrateTo() throws Exception {
      calls.add("to");
      return leaving.call();
    }

    @MigrateFrom
    @Override
    public void migrateFrom(Activation activation, byte[] state) {
      calls.add("from " + state[0]);
      if (refusesState) {
        throw new IllegalStateException("unknown format");
      }
    }
  }

  private String start(TestCluster cluster) {
    cluster.start(node -> node.resource(new Cart()));
    String first = cluster.awaitActive("cart");
    calls.clear();
    return first;
  }

  private static String move(TestCluster cluster, String from) {
    cluster.node(from).release("cart");
    String to = cluster.awaitMove("cart", from);
    cluster.assertAtMostOneActive();
    return to;
  }

  @Test
  void theStateArrivesAfterTheOldActivationHasStopped(TestCluster cluster) {
    move(cluster, start(cluster));
    assertThat(calls).containsExactly("to", "stop", "from 42");
  }

  @Test
  void theStateSurvivesARollingRestartOfAllNodes(TestCluster cluster) {
    start(cluster);
    for (String node : cluster.nodes()) {
      cluster.node(node).leave();
      cluster.awaitMove("cart", node);
      cluster.restart(node);
    }
    assertThat(calls).contains("from 42").doesNotContain("start");
  }

  @Test
  void aStateIsNotUsedAgainAfterItsReceiverHasCrashed(TestCluster cluster) {
    String second = move(cluster, start(cluster));
    calls.clear();
    cluster.crash(second);
    cluster.awaitMove("cart", second);
    assertThat(calls).containsExactly("start");
  }

  @Test
  void aFailedServiceIsNotAskedForItsState(TestCluster cluster) {
    cluster.start(node ->
        node.resource(cart("cart").monitor(TIMEOUT, TIMEOUT).migrationThreshold(1).build()));
    String first = cluster.awaitActive("cart");
    cluster.failMonitor("cart");
    cluster.awaitMove("cart", first);
    assertThat(calls).containsExactly("start", "stop", "start");
  }

  @Test
  void aServiceThatCannotReturnItsStateMovesWithoutIt(TestCluster cluster) {
    leaving =
        () -> {
          throw new IOException("disk full");
        };
    assertMovesWithoutState(cluster, "disk full");
  }

  @Test
  @Tag("slow")
  void aServiceThatTakesTooLongToReturnItsStateMovesWithoutIt(TestCluster cluster) {
    leaving = () -> new CompletableFuture<byte[]>().get();
    assertMovesWithoutState(cluster, "timed out");
  }

  @Test
  void aServiceWhoseStateIsTooLargeMovesWithoutIt(TestCluster cluster) {
    leaving = () -> new byte[65_537];
    assertMovesWithoutState(cluster, "65537 bytes, and the limit is 65536");
  }

  private void assertMovesWithoutState(TestCluster cluster, String reason) {
    String second = move(cluster, start(cluster));
    assertThat(calls).containsExactly("to", "stop", "start");
    assertThat(cluster.node(second).status().failures())
        .singleElement()
        .satisfies(failure -> assertThat(failure.reason()).contains(reason, "migrateTo"));
  }

  @Test
  void aStateThatIsRefusedCountsAsOneFailureAndBansNoNode(TestCluster cluster) {
    refusesState = true;
    String second = move(cluster, start(cluster));
    assertThat(calls).containsExactly("to", "stop", "from 42", "stop", "start");
    assertThat(cluster.node(second).status().failures())
        .extracting(failure -> failure.node() + " " + failure.failcount())
        .containsExactly(second + " 1");
  }

  @Test
  void theLimitLetsManyStatesOfTheLargestSizeThrough(TestCluster cluster) {
    leaving = () -> new byte[MigrationPolicy.MAX_STATE_BYTES];
    cluster.start(node ->
        IntStream.range(0, 12)
            .forEach(i -> node.resource(cart("cart" + i).prefers("node1", 10).build())));
    cluster.advance(TIMEOUT);
    calls.clear();
    cluster.node("node1").leave();
    cluster.advance(TIMEOUT);
    assertThat(calls).filteredOn("from 0"::equals).hasSize(12);
  }

  @Test
  void aGroupMigratesAlthoughItIsLargerThanTheLimit(TestCluster cluster) {
    cluster.start(node ->
        node.clusterProperty("migration-limit", "1")
            .resource(cart("cart").group("shop", 0).build())
            .resource(cart("till").group("shop", 1).build()));
    String first = cluster.awaitActive("till");
    calls.clear();
    move(cluster, first);
    assertThat(calls).containsExactly("to", "stop", "to", "stop", "from 42", "from 42");
  }

  @Test
  void anAnonymousCloneCannotMigrate() {
    assertThatThrownBy(() -> cart("cart").cloned(clone -> {}).build())
        .hasMessageContaining("anonymous and promotable clones cannot migrate");
  }

  private Resource.Builder cart(String id) {
    return Resource.of(id, Cart::new).migratable(TIMEOUT, TIMEOUT);
  }
}
