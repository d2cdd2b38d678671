package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A service blocks in a change that waits for its own stop. */
class OwnThreadChangesTest {
  @Test
  void aWorkerThatItsStopWaitsForIsReleasedInTimeAndItsMoveIsFinished()
      throws InterruptedException {
    // The thread of the test plays the worker. The stop hangs until that is back.
    CountDownLatch workerIsBack = new CountDownLatch(1);
    CountDownLatch stopped = new CountDownLatch(1);
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(
          node ->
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
}
