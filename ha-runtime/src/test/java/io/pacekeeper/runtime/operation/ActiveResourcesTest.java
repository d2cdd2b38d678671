package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.ServiceLocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ActiveResourcesTest extends OperationRunnerFixture {
  private final List<String> heard = new ArrayList<>();

  private final ResourceListener listener =
      new ResourceListener() {
        @Override
        public void started(Activation activation) {
          heard.add("started " + activation.fencingToken());
        }

        @Override
        public void roleChanged(Activation activation) {
          heard.add("now " + activation.role());
        }

        @Override
        public void stopped(Activation activation) {
          heard.add("stopped " + activation.fencingToken());
        }
      };

  private boolean isActive(String resource) {
    return active.isActive(resource);
  }

  /** Returns a locator that the controller tells nothing, so only this node changes its answers. */
  private ServiceLocator locator() {
    return new ServiceLocator("node1", active, Duration.ZERO, clock::nanos);
  }

  @Test
  void locateFollowsEachChangeOnThisNodeAtOnce() throws Exception {
    ServiceLocator locator = locator();
    assertThat(locator.find("ledger")).isEmpty();

    assertThat(result(operation(Operation.START, Role.UNPROMOTED, 7))).isNull();
    Activation start = active.find("ledger").orElseThrow();
    assertThat(locator.find("ledger").get(0).role()).isEqualTo(Role.UNPROMOTED);

    assertThat(result(operation(Operation.PROMOTE, Role.PROMOTED, 8))).isNull();
    LeasedActivation promotion = (LeasedActivation) active.find("ledger").orElseThrow();
    assertThat(locator.find("ledger").get(0).role()).isEqualTo(Role.PROMOTED);

    start.publish("read", "a");
    assertThat(locator.find("ledger").get(0).published()).containsOnlyKeys("read");
    promotion.publish("write", "b");
    assertThat(locator.find("ledger").get(0).published()).containsOnlyKeys("read", "write");

    promotion.revoke();
    assertThat(locator.find("ledger").get(0).role()).isEqualTo(Role.UNPROMOTED);
    assertThat(isActive("ledger")).isTrue();

    ((LeasedActivation) start).revoke();
    assertThat(locator.find("ledger")).isEmpty();
    assertThat(isActive("ledger")).isFalse();
  }

  @Test
  void locateFollowsTheLeaseByTheClockAlone() throws Exception {
    ServiceLocator locator = locator();
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(1_000), clock.in(2_000), false, "i1"));
    assertThat(result(start("ledger", 7))).isNull();
    clock.advanceMillis(1_999);
    assertThat(locator.find("ledger")).hasSize(1);

    clock.advanceMillis(1);
    assertThat(locator.find("ledger")).isEmpty();

    watchdog.set(new Effect.WatchdogDeadlines(clock.in(1_000), clock.in(2_000), false, "i1"));
    assertThat(locator.find("ledger")).hasSize(1);
  }

  @Test
  void aResourceIsActiveFromTheReturnOfItsStartUntilItsStopIsOrdered() throws Exception {
    ScriptedAgent agent = blockingAgent("ledger");
    run(Operation.START, "ledger", 7);
    assertThat(agent.entered.await(10, TimeUnit.SECONDS)).isTrue();
    assertThat(isActive("ledger")).isFalse();

    agent.blocked.countDown();
    await().until(() -> isActive("ledger"));
    assertThat(active.find("ledger").orElseThrow().fencingToken()).isEqualTo(7);

    runner.revoke(new Effect.RevokeActivation("ledger", 7));
    assertThat(isActive("ledger")).isFalse();
  }

  @Test
  void theListenersThreadIsWokenOnlyIfThereAreListeners() throws Exception {
    assertThat(result(start("ledger", 7))).isNull();
    assertThat(news).hasValue(0);

    active.add("ledger", listener);
    runner.revoke(new Effect.RevokeActivation("ledger", 7));

    assertThat(news).hasValue(2);
  }

  @Test
  void nothingIsActiveAfterTheEndOfTheLeaseThoughNobodySaysSo() throws Exception {
    assertThat(result(start("ledger", 7))).isNull();
    clock.advanceMillis(1_999);
    assertThat(isActive("ledger")).isTrue();

    clock.advanceMillis(1);

    assertThat(isActive("ledger")).isFalse();
    assertThat(active.find("ledger")).isEmpty();
  }

  @Test
  void aPromotionIsFoundFirstAndItsEndLeavesTheStart() throws Exception {
    assertThat(result(operation(Operation.START, Role.UNPROMOTED, 7))).isNull();
    assertThat(active.find("ledger").map(Activation::role)).contains(Role.UNPROMOTED);

    assertThat(result(operation(Operation.PROMOTE, Role.PROMOTED, 8))).isNull();
    assertThat(active.find("ledger").map(Activation::role)).contains(Role.PROMOTED);

    assertThat(result(operation(Operation.DEMOTE, Role.PROMOTED, 8))).isNull();
    assertThat(active.find("ledger").map(Activation::role)).contains(Role.UNPROMOTED);
  }

  @Test
  void aNumberedInstanceIsFoundByItsResource() throws Exception {
    runner.add(resource("shards"));
    runner.add(resource("shards-2"));
    assertThat(result(start("shards:3", 7))).isNull();

    assertThat(active.find("shards").map(Activation::instance)).contains(3);
    assertThat(isActive("shards-2")).isFalse();
    assertThat(isActive("shard")).isFalse();
  }

  @Test
  void whoWaitsIsWokenByTheStart() throws Exception {
    CompletableFuture<Boolean> waiting = waiting(Duration.ofMinutes(1));

    assertThat(result(start("ledger", 7))).isNull();

    assertThat(waiting.get(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aWaitEndsAtItsTimeoutAndWithTheNode() throws Exception {
    assertThat(active.await("ledger", Duration.ofMillis(1))).isFalse();

    CompletableFuture<Boolean> waiting = waiting(Duration.ofDays(1_000_000));
    active.close();

    assertThat(waiting.get(10, TimeUnit.SECONDS)).isFalse();
  }

  private CompletableFuture<Boolean> waiting(Duration timeout) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return active.await("ledger", timeout);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    });
  }

  @Test
  void aListenerIsToldEachChangeInItsOrder() throws Exception {
    active.add("ledger", listener);
    assertThat(result(start("ledger", 7))).isNull();
    active.tell();
    assertThat(result(operation(Operation.PROMOTE, Role.PROMOTED, 8))).isNull();
    active.tell();
    assertThat(result(operation(Operation.DEMOTE, Role.PROMOTED, 8))).isNull();
    active.tell();
    active.tell();
    assertThat(result(stop("ledger", 7))).isNull();
    active.tell();

    assertThat(heard).containsExactly("started 7", "now PROMOTED", "now STARTED", "stopped 7");
  }

  @Test
  void aListenerThatIsLateIsNotToldOfWhatHasEnded() throws Exception {
    active.add("ledger", listener);
    assertThat(result(start("ledger", 7))).isNull();
    active.tell();
    assertThat(result(stop("ledger", 7))).isNull();
    assertThat(result(start("ledger", 8))).isNull();
    assertThat(result(stop("ledger", 8))).isNull();
    assertThat(result(start("ledger", 9))).isNull();

    active.tell();

    assertThat(heard).containsExactly("started 7", "stopped 7", "started 9");
  }

  @Test
  void aNewListenerIsToldWhatIsActive() throws Exception {
    assertThat(result(start("ledger", 7))).isNull();

    active.add("ledger", listener);
    active.tell();

    assertThat(heard).containsExactly("started 7");
  }

  @Test
  void aListenerHearsOfStopsFirstAndOnlyOfItsOwnShard() throws Exception {
    active.add("ledger", listener);
    active.add("ledger:1", listener);
    assertThat(result(start("ledger:1", 7))).isNull();
    active.tell();
    assertThat(heard).containsExactly("started 7", "started 7");
    heard.clear();

    assertThat(result(start("ledger:0", 8))).isNull();
    assertThat(result(stop("ledger:1", 7))).isNull();
    active.tell();

    assertThat(heard).containsExactly("stopped 7", "started 8", "stopped 7");
  }

  @Test
  void aListenerThatThrowsDisturbsNoOther() throws Exception {
    active.add(
        "ledger",
        new ResourceListener() {
          @Override
          public void started(Activation activation) {
            throw new IllegalStateException("a mistake of the application");
          }
        });
    active.add("ledger", listener);
    assertThat(result(start("ledger", 7))).isNull();

    active.tell();

    assertThat(heard).containsExactly("started 7");
  }
}
