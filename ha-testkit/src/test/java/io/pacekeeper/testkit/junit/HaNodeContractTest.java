package io.pacekeeper.testkit.junit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.InMemoryStore;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** A node of a test cluster takes and refuses the same calls as a real node. */
class HaNodeContractTest {
  @Nested
  class OnARealNode extends Contract {
    private final InMemoryStore store = InMemoryStore.create(Duration.ofMinutes(1));

    @Override
    HaNode join() {
      return new RealNode(store).cluster("shop").node("node1").startupDelay(Duration.ZERO).join();
    }

    @Override
    void await(BooleanSupplier condition) {
      Awaitility.await().pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
    }

    @AfterEach
    void close() {
      node.close();
      store.close();
    }
  }

  @Nested
  class OnATestNode extends Contract {
    private final TestCluster cluster = TestCluster.inMemory(1);

    @Override
    HaNode join() {
      cluster.start(builder -> {});
      return cluster.node("node1");
    }

    @Override
    void await(BooleanSupplier condition) {
      cluster.await(condition);
    }

    @AfterEach
    void close() {
      cluster.close();
    }
  }

  abstract static class Contract {
    HaNode node;

    /** Returns the only node of a new cluster. */
    abstract HaNode join();

    abstract void await(BooleanSupplier condition);

    @BeforeEach
    void joinCluster() {
      node = join();
    }

    @Test
    void aNodeTakesAHundredAttributes() {
      for (int i = 1; i <= 100; i++) {
        node.attribute("rack" + i, "full");
      }

      assertThatIllegalArgumentException()
          .isThrownBy(() -> node.attribute("zone", "west"))
          .withMessageContaining("at most 100 attributes");
      node.attribute("rack1", "empty");
      node.attribute("rack2", "");
      node.attribute("zone", "west");
    }

    @Test
    void aClosedNodeTakesNoResource() {
      node.close();

      assertThatIllegalStateException()
          .isThrownBy(() -> node.add(ledger(() -> {})))
          .withMessageContaining("node1 is closed");
    }

    @Test
    void aClosedNodeTakesNoAttribute() {
      node.close();

      assertThatIllegalStateException()
          .isThrownBy(() -> node.attribute("zone", "west"))
          .withMessageContaining("node1 is closed");
    }

    @Test
    void aNodeCountsAsClosedWhileItsCloseStopsTheServices() {
      List<Throwable> thrown = new CopyOnWriteArrayList<>();
      run(ledger(() -> thrown.add(catchThrowable(() -> node.attribute("ledger", "closed")))));

      node.close();

      assertThat(thrown.get(0)).hasMessageContaining("node1 is closed");
    }

    @Test
    void aLeavingNodeCannotBeStarted() {
      List<Throwable> thrown = new CopyOnWriteArrayList<>();
      run(ledger(() -> thrown.add(catchThrowable(node::start))));

      await(node.leave().toCompletableFuture()::isDone);

      assertThat(thrown.get(0)).hasMessageContaining("node1 is leaving");
    }

    @Test
    void aNodeThatHasLeftJoinsAgainWithWhatItGotMeanwhile() {
      await(node.leave().toCompletableFuture()::isDone);
      node.attribute("zone", "west");
      node.add(
          Resource.whileOpen("ledger", activation -> () -> {})
              .prefersWhere("not_defined zone", -1_000_000)
              .build());

      node.join();

      await(() -> node.isActive("ledger"));
    }

    @Test
    void aLeaveInACallbackIsCompleteOnlyAfterTheNodeHasLeft() {
      assertCompletesAfterTheEnd(node::leave);
    }

    @Test
    void aCloseInACallbackIsCompleteOnlyAfterTheNodeHasLeft() {
      assertCompletesAfterTheEnd(() -> {
        node.close();
        return node.whenClosed();
      });
    }

    private void assertCompletesAfterTheEnd(Supplier<CompletionStage<Void>> ending) {
      CompletableFuture<LocalStatus.State> afterwards = new CompletableFuture<>();
      node.add(
          Resource.whileOpen(
                  "ledger",
                  activation -> {
                    ending.get().thenRun(() -> afterwards.complete(node.localStatus().state()));
                    return () -> {};
                  })
              .build());

      await(afterwards::isDone);

      assertThat(afterwards).isCompletedWithValue(LocalStatus.State.OFFLINE);
    }

    @Test
    void theListenersHearThatCloseWasCalled() {
      List<ClusterEvent> events = new CopyOnWriteArrayList<>();
      node.addListener(events::add);

      node.close();

      assertThat(events).contains(new ClusterEvent.Left("node1", "close was called"));
    }

    @Test
    void aWaitWithoutALimitReturnsWhenTheServiceIsActive() throws InterruptedException {
      node.add(ledger(() -> {}));

      assertThat(node.awaitActive("ledger", ChronoUnit.FOREVER.getDuration())).isTrue();
    }

    @Test
    void nobodyWaitsOnAClosedNode() {
      node.add(ledger(() -> {}));
      node.close();

      assertTimeoutPreemptively(
          Duration.ofMillis(1_500),
          () -> assertThat(node.awaitActive("ledger", Duration.ofHours(1))).isFalse());
    }

    @Test
    void anotherThreadGetsTheLocalStatusWhileTheTestWaits() {
      Supplier<LocalStatus> onAnotherThread =
          () -> CompletableFuture.supplyAsync(node::localStatus).orTimeout(5, SECONDS).join();

      await(() -> onAnotherThread.get().state() == LocalStatus.State.ONLINE);
    }

    @Test
    @SuppressWarnings("NullAway")
    void theListenerOfAResourceMustNotBeNull() {
      assertThatNullPointerException().isThrownBy(() -> node.addListener("ledger", null));
    }

    private void run(Resource resource) {
      node.add(resource);
      await(() -> node.isActive(resource.id()));
    }

    private static Resource ledger(AutoCloseable stop) {
      return Resource.whileOpen("ledger", activation -> stop).build();
    }
  }
}
