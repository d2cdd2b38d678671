package io.pacekeeper.testkit.stops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.waiting.Waits;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.Job;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task of {@code activation.timer()} is at work when its service stops. */
class TimerTasksTest extends StopFixture {
  private final AtomicInteger atWork = new AtomicInteger();

  /** How many tasks were at work when each task began. */
  private final List<Integer> found = new CopyOnWriteArrayList<>();

  /** Like a query, a short task does not end at an interrupt. One of an hour does. */
  private Future<?> work(Activation activation, Duration time) {
    ServiceTimer timer = activation.timer();
    return timer.schedule(
        Duration.ZERO,
        () -> {
          found.add(atWork.getAndIncrement());
          long end = timer.nanoTime() + time.toNanos();
          for (int interrupts = 0; interrupts < 2 && timer.nanoTime() < end; ) {
            try {
              timer.pause(Duration.ofNanos(end - timer.nanoTime()));
            } catch (InterruptedException e) {
              interrupts += time.toHours() > 0 ? 2 : 1; // The second is from the end of the test.
            }
          }
          atWork.decrementAndGet();
        });
  }

  private Resource.Builder billing(Duration time) {
    return Resource.whileOpen(
        id,
        activation -> {
          Future<?> task = work(activation, time);
          return () -> task.cancel(time.toHours() == 0);
        });
  }

  @Test
  void theSuccessorStartsAfterTheCancelledTaskHasEnded() {
    moveFrom(start(billing(Duration.ofSeconds(8))));
    cluster.await(() -> found.size() == 2);

    assertThat(found).containsExactly(0, 0);
    assertThat(warnings).singleElement().asString().contains("the JVM is halted after 5000 ms");
  }

  @Test
  void aTaskThatOutlastsHalfOfTheStopsTimeIsInterrupted() {
    String node = start(billing(Duration.ofHours(1)));
    cluster.admin().standby(node).apply();

    cluster.advance(Duration.ofSeconds(8));
    assertThat(found).containsExactly(0);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(found).containsExactly(0, 0);
  }

  @Test
  void aTaskThatIgnoresItsInterruptHaltsTheJvmAndIsNamed() {
    cluster.start(node -> node.resource(Resource.whileOpen(id, Waits::inATaskForEver).build()));
    String node = cluster.awaitActive(id);
    cluster.admin().standby(node).apply();

    cluster.advance(Duration.ofSeconds(19));

    assertThat(cluster.activeOn(id)).isEmpty();
    assertThatThrownBy(() -> cluster.advance(Duration.ofSeconds(30)))
        .hasMessageContainingAll(node + " would have halted its JVM", Waits.class.getName());
    cluster.crash(cluster.awaitMove(id, node)); // Its stop would fail, too.
  }

  @Test
  void aTaskThatSchedulesItselfEndsWithItsService() {
    List<Long> batches = new CopyOnWriteArrayList<>();
    String node =
        start(
            Resource.whileOpen(
                id,
                activation -> {
                  poll(activation, batches);
                  return () -> {};
                }));
    cluster.await(() -> !batches.isEmpty());
    long former = batches.get(0);

    moveFrom(node);
    batches.clear();
    cluster.advance(Duration.ofMinutes(1));

    assertThat(batches).isNotEmpty().doesNotContain(former);
    cluster.assertAtMostOneActive();
  }

  private void poll(Activation activation, List<Long> batches) {
    Callable<?> batch =
        () -> {
          batches.add(activation.fencingToken());
          activation.timer().pause(Duration.ofSeconds(3));
          cluster.expectActive(id);
          poll(activation, batches);
          return true;
        };
    var _ = activation.timer().schedule(Duration.ofSeconds(2), new FutureTask<>(batch));
  }

  @Test
  void theStopCanUseTheTimerButWhatItLeavesIsCancelled() {
    List<Future<?>> left = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> flushed = new CompletableFuture<>();
    String node =
        start(
            Resource.whileOpen(
                id,
                activation ->
                    () -> {
                      ServiceTimer timer = activation.timer();
                      var _ = timer.schedule(Duration.ofSeconds(1), () -> flushed.complete(true));
                      timer.await(flushed, Duration.ofSeconds(2));
                      left.add(timer.schedule(Duration.ofSeconds(1), () -> {}));
                    }));

    moveFrom(node);

    assertThat(flushed).isCompleted();
    assertThat(left.get(0)).isCancelled();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leave", "close"})
  void aTaskThatWaitsForTheStopIsNotAwaited(String how) {
    String name = start(Resource.whileOpen(id, activation -> () -> {}));
    HaNode node = cluster.node(name);
    ServiceTimer timer = node.activation(id).orElseThrow().timer();

    var _ =
        timer.schedule(
            Duration.ZERO,
            () -> {
              if (how.equals("close")) {
                node.close();
              }
              (how.equals("close") ? node.whenClosed() : node.leave()).toCompletableFuture().join();
            });
    cluster.advance(Duration.ofSeconds(3));

    assertThat(cluster.activeOn(id)).hasSize(1).doesNotContain(name);
  }

  /** The lease begins to end before, during or after the wait, which would take 30 s. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5, 25})
  void theEndOfTheLeaseShortensTheWait(int seconds) {
    String node = start(billing(Duration.ofHours(1)).stopTimeout(Duration.ofMinutes(1)));
    if (seconds > 0) {
      cluster.admin().standby(node).apply();
      cluster.advance(Duration.ofSeconds(seconds));
    }

    cluster.cutOff(node);
    cluster.awaitMove(id, node);
    cluster.reconnect(node);

    cluster.await(() -> found.size() > 1);
    assertThat(found).containsOnly(0);
  }

  @Test
  void theTaskOfAnotherServiceDelaysNoStop() {
    Resource other =
        Resource.whileOpen(
                "other",
                activation -> {
                  var _ = work(activation, Duration.ofHours(1));
                  return () -> {};
                })
            .cloned(clone -> {})
            .build();
    cluster.start(node ->
        node.resource(other).resource(Resource.whileOpen(id, activation -> () -> {}).build()));
    String node = cluster.awaitActive(id);

    cluster.node(node).release(id);
    cluster.advance(Duration.ofSeconds(2));

    assertThat(cluster.activeOn(id)).hasSize(1).doesNotContain(node);
    assertThat(warnings).isEmpty();
  }

  @Test
  void theNextPrimaryIsPromotedAfterTheTaskOfThePromotionHasEnded() {
    cluster.start(node -> node.resource(store(Duration.ofSeconds(8), Duration.ZERO)));
    String primary = cluster.awaitPrimary(id);

    cluster.node(primary).release(id);
    cluster.awaitPrimaryMove(id, primary);
    cluster.await(() -> found.size() == 2);

    assertThat(found).containsExactly(0, 0);
  }

  @Test
  void whenTheLeaseEndsTheTaskOfAPromotionTakesNoTimeFromTheStop() {
    cluster.start(node -> node.resource(store(Duration.ofHours(1), Duration.ofSeconds(4))));
    String primary = cluster.awaitPrimary(id);

    cluster.cutOff(primary);
    cluster.awaitPrimaryMove(id, primary);
    cluster.reconnect(primary);

    cluster.await(() -> found.size() > 1);
    assertThat(found).containsOnly(0);
  }

  @Test
  void aDemotionThatNoStopFollowsEndsTheTaskWhenTheLeaseEnds() {
    cluster.start(node -> node.resource(store(Duration.ofHours(1), Duration.ZERO)));
    String primary = cluster.awaitPrimary(id);
    cluster.admin().setProperty("no-quorum-policy", "demote").apply();
    cluster.advance(Duration.ofSeconds(1));

    cluster.cutOff(primary);
    cluster.awaitPrimaryMove(id, primary);

    cluster.await(() -> found.size() > 1);
    assertThat(found).containsOnly(0);
  }

  @Test
  void theStopDoesNotWaitAgainForTheTaskThatTheDemotionHasEnded() {
    cluster.start(node -> node.resource(store(Duration.ofHours(1), Duration.ZERO)));
    String primary = cluster.awaitPrimary(id);

    cluster.admin().standby(primary).apply();
    cluster.advance(Duration.ofSeconds(12));

    assertThat(cluster.activeOn(id)).doesNotContain(primary);
    assertThat(found).containsExactly(0, 0);
  }

  private Resource store(Duration task, Duration stop) {
    return Resource.of(
            id,
            () ->
                new ResourceAgent() {
                  private final List<Activation> started = new CopyOnWriteArrayList<>();

                  @Override
                  public void start(Activation activation) {
                    started.add(activation);
                  }

                  @Override
                  public void promote(Activation activation) {
                    var _ = work(activation, task);
                  }

                  @Override
                  public void stop() throws InterruptedException {
                    started.get(0).timer().pause(stop);
                  }
                })
        .promotable(clone -> {})
        .build();
  }

  @Test
  void aJobMovesAfterTheTaskOfItsRunHasEnded() {
    Job job =
        Job.fixedDelay(
            id,
            Duration.ofSeconds(1),
            run -> {
              if (found.isEmpty()) {
                var _ = work(run.activation(), Duration.ofSeconds(8));
              }
            });
    cluster.start(node -> node.resource(job.build()));
    String node = cluster.awaitActive(id);
    cluster.await(() -> atWork.get() == 1);

    moveFrom(node);

    assertThat(atWork).hasValue(0);
  }
}
