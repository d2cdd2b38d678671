package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** {@code expectActive} knows a node by its thread, and says so if the nodes share that thread. */
class SharedThreadsTest {
  @AutoClose("dispose")
  private final Scheduler shared = Schedulers.newSingle("shared", true);

  private final AtomicInteger payments = new AtomicInteger();

  private String startBilling(TestCluster cluster, Supplier<Scheduler> threads) {
    Resource.Opener billing =
        activation -> {
          Scheduler scheduler = threads.get();
          Disposable work =
              Flux.interval(Duration.ofMillis(1), scheduler)
                  .doOnNext(tick -> cluster.expectActive("billing"))
                  .onErrorComplete()
                  .subscribe(tick -> payments.incrementAndGet());
          return () -> {
            work.dispose();
            Mono.fromCallable(() -> true)
                .subscribeOn(scheduler)
                .toFuture()
                .get(1, TimeUnit.MINUTES);
          };
        };
    cluster.start(node -> node.resource(Resource.whileOpen("billing", billing).build()));
    return cluster.awaitActive("billing");
  }

  private void awaitPayments(TestCluster cluster) {
    payments.set(0);
    cluster.await(() -> payments.get() > 2);
  }

  private void failOver(TestCluster cluster, Supplier<Scheduler> threads) {
    String first = startBilling(cluster, threads);
    awaitPayments(cluster);
    cluster.crash(first);
    cluster.awaitMove("billing", first);
    awaitPayments(cluster);
  }

  @Test
  void aThreadOfAKilledNodeIsNamedWhenTheTestWaitsInVain() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      assertThatThrownBy(() -> failOver(cluster, () -> shared))
          .hasMessageContaining("expectActive has thrown on the thread shared-")
          .hasMessageContaining("Schedulers.newSingle");
    }
  }

  @Test
  void aThreadOfAnEarlierTestFailsTheTestWithTheRemedy() {
    try (TestCluster earlier = TestCluster.inMemory(2)) {
      startBilling(earlier, () -> shared);
    }
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      assertThatThrownBy(() -> failOver(cluster, () -> shared))
          .hasMessageContaining("which an earlier test has started")
          .hasMessageContaining("Schedulers.newSingle");
    }
  }

  @Test
  void theRemedyWorks() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      failOver(cluster, () -> Schedulers.newSingle("billing", true));

      cluster.assertAtMostOneActive();
      assertThat(payments).hasValueGreaterThan(2);
    }
  }
}
