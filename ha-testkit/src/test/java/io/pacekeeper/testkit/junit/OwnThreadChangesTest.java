package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.testkit.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service blocks in a change that waits for its own stop. */
class OwnThreadChangesTest {
  @Test
  @Tag("slow")
  void aWorkerThatItsStopWaitsForIsReleasedInTimeAndItsMoveIsFinished()
      throws InterruptedException {
    // The thread of the test plays the worker. The stop hangs until that is back.
    CountDownLatch workerIsBack = new CountDownLatch(1);
    CountDownLatch stopped = new CountDownLatch(1);
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node ->
          node.resource(
              Resource.whileOpen("relay", activation -> workerIsBack::await)
                  .prefers("node1", 1)
                  .stickiness(100)
                  .build()));
      HaNode home = cluster.node(cluster.awaitActive("relay"));
      home.addObserver(
          new NodeObserver() {
            @Override
            public Running begins(String resource, Operation operation) {
              return operation == Operation.STOP ? (outcome, thrown) -> stopped.countDown() : null;
            }
          });

      assertThatThrownBy(home.admin().move("relay", "node2")::apply)
          .hasMessageContainingAll("the stop of relay on this node", "the change goes on");
      workerIsBack.countDown();
      assertThat(stopped.await(1, TimeUnit.MINUTES)).isTrue();
      cluster.advance(Duration.ofSeconds(10));

      assertThat(cluster.activeOn("relay")).containsExactly("node2");
      assertThat(home.admin().clear("relay").apply().changed())
          .as("a constraint was left")
          .isFalse();
    }
  }

  @Test
  void aCallbackMayStoreAChangeButNotWaitForTheCluster() throws Exception {
    CompletableFuture<String> refusal = new CompletableFuture<>();
    try (InMemoryStore store = InMemoryStore.create(Duration.ofMinutes(1));
        HaNode node =
            new RealNode(store).cluster("shop").node("n1").startupDelay(Duration.ZERO).join()) {
      Change standby = node.admin().standby("n1");
      node.add(
          Resource.whileOpen(
                  "relay",
                  activation -> {
                    node.admin().setProperty("batch-limit", "5").apply();
                    try {
                      standby.applyAndWait(Duration.ofSeconds(5));
                    } catch (ChangeRefusedException e) {
                      refusal.complete(e.getMessage());
                    }
                    return () -> {};
                  })
              .build());

      assertThat(refusal.get(1, TimeUnit.MINUTES)).contains("the start of relay", "use applyAsync");
      assertThat(standby.applyAsync().toCompletableFuture().get(1, TimeUnit.MINUTES).changed())
          .isTrue();
    }
  }

  @Test
  void aCallbackMayWaitForAChangeOfAnotherService() throws Exception {
    CompletableFuture<Change.Outcome> restart = new CompletableFuture<>();
    try (InMemoryStore store = InMemoryStore.create(Duration.ofMinutes(1));
        HaNode node =
            new RealNode(store)
                .cluster("shop")
                .node("n1")
                .startupDelay(Duration.ZERO)
                .resource(Resource.whileOpen("other", activation -> () -> {}).build())
                .join()) {
      Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> node.isActive("other"));
      node.admin().enable("other").applyAndWait(Duration.ofMinutes(1));

      node.add(
          Resource.whileOpen(
                  "relay",
                  activation -> {
                    restart.complete(node.admin().restart("other").apply());
                    return () -> {};
                  })
              .build());

      assertThat(restart.get(1, TimeUnit.MINUTES).messages()).contains("other was restarted");
    }
  }
}
