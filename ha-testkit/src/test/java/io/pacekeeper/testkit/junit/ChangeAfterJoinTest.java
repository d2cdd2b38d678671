package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.NodeSetup;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes while a new node has joined, but has not answered its first orders. */
class ChangeAfterJoinTest {
  private final MemoryWorld world = new MemoryWorld(Duration.ofSeconds(30));
  private final TestCluster cluster = new TestCluster(3, world);
  private final ClusterAdmin admin = cluster.admin();

  @BeforeEach
  void join() {
    cluster.start(node -> node.resource(Resource.whileOpen("job", activation -> () -> {}).build()));
    cluster.awaitActive("job");
    cluster.node("node3").leave();
    forgetOrders("node3");
    cluster.restart("node3");
    cluster.pause("node3");
    world.timeline().after(Duration.ofSeconds(3).toNanos(), () -> cluster.resume("node3"));
  }

  /** Without stored orders, the name is as good as new. */
  private void forgetOrders(String node) {
    DocumentKey key = DocumentKey.orders(node);
    Stored orders =
        world.call(world.store()::readAll).stream()
            .filter(one -> one.key().equals(key))
            .findAny()
            .orElseThrow();
    world
        .adminConnections(NodeSetup.of(world.newBuilder(node).cluster("test").node(node)), () -> {})
        .use(store -> store.commit(Transaction.of(new Transaction.Delete(key, orders.version()))));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aMoveWaitsForTheNode() {
    admin.move("job", "node3").apply();

    assertThat(cluster.activeOn("job")).containsExactly("node3");
  }

  @Test
  void aPreviewWaitsForTheNode() {
    assertThat(admin.move("job").preview()).anyMatch(line -> line.startsWith("Move"));
  }

  @Test
  void aRestartWaitsForTheNode() {
    assertThat(admin.restart("job").apply().messages()).endsWith("job was restarted");
  }

  @Test
  void aMoveIsRefusedWhenItsTimeIsUp() {
    assertThatThrownBy(() -> admin.move("job", "node3").applyAndWait(Duration.ofSeconds(1)))
        .isInstanceOf(ChangeRefusedException.class)
        .hasMessageContaining("node3, which is still joining");
  }
}
