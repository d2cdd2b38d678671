package io.pacekeeper.testkit.stops;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A task of {@code activation.timer()} throws. */
class TimerExceptionsTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final AtomicInteger polls = new AtomicInteger();

  private static void fail() {
    throw new IllegalStateException("the queue is away");
  }

  private ServiceTimer timerOfAService() {
    cluster.start(node -> node.resource(Resource.whileOpen("poller", _ -> () -> {}).build()));
    return cluster.node(cluster.awaitActive("poller")).activation("poller").orElseThrow().timer();
  }

  private List<String> failures() {
    cluster.advance(ofSeconds(5));
    return cluster.node("node1").status().failures().stream().map(FailedOperation::reason).toList();
  }

  private void poll(Activation activation) {
    if (polls.incrementAndGet() == 5) {
      fail();
    }
    var _ = activation.timer().schedule(ofSeconds(1), () -> poll(activation));
  }

  @Test
  void aPollerThatThrowsIsRestartedAndGoesOn() {
    Resource poller =
        Resource.whileOpen(
                "poller",
                activation -> {
                  poll(activation);
                  return () -> {};
                })
            .build();
    cluster.start(node -> node.resource(poller));

    cluster.await(() -> polls.get() > 10);

    assertThat(failures())
        .singleElement()
        .asString()
        .contains("a task of its timer threw", "the queue is away");
  }

  @Test
  void aTaskThatHasScheduledAnotherFailsNothing() {
    ServiceTimer timer = timerOfAService();

    var _ =
        timer.schedule(
            ZERO,
            () -> {
              try {
                fail();
              } finally {
                var _ = timer.schedule(ofSeconds(1), polls::incrementAndGet);
              }
            });

    assertThat(failures()).isEmpty();
    assertThat(polls).hasValue(1);
  }

  @Test
  void aScheduledTaskThatIsCancelledAgainDoesNotCount() {
    ServiceTimer timer = timerOfAService();

    var _ =
        timer.schedule(
            ZERO,
            () -> {
              timer.schedule(ofSeconds(30), () -> {}).cancel(false);
              fail();
            });

    assertThat(failures()).hasSize(1);
  }

  @Test
  void aTaskThatThrowsBecauseItWasCancelledFailsNothing() {
    ServiceTimer timer = timerOfAService();
    Future<?> task =
        timer.schedule(
            ZERO,
            () -> {
              try {
                timer.pause(ofSeconds(60));
              } catch (InterruptedException e) {
                polls.incrementAndGet();
                fail();
              }
            });
    cluster.advance(ofSeconds(1));

    task.cancel(true);
    // The interrupt wakes a real thread, which the cluster's clock does not wait for.
    await().until(() -> polls.get() == 1);

    assertThat(failures()).isEmpty();
  }

  @Test
  void aTaskWhoseResultIsAskedForJustAfterItsExceptionFailsNothing() {
    Future<?> task = timerOfAService().schedule(ZERO, TimerExceptionsTest::fail);
    cluster.advance(ofMillis(100));

    assertThatThrownBy(task::get).hasRootCauseMessage("the queue is away");

    assertThat(failures()).isEmpty();
  }

  @Test
  void aCallerThatHasStoppedWaitingDoesNotCount() {
    Future<?> task = timerOfAService().schedule(ofSeconds(1), TimerExceptionsTest::fail);

    assertThatThrownBy(() -> task.get(1, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);

    assertThat(failures()).hasSize(1);
  }

  @Test
  void aTaskOfAJobFailsNothing() {
    Job.Body body =
        run -> {
          var _ = run.activation().timer().schedule(ZERO, TimerExceptionsTest::fail);
          polls.incrementAndGet();
        };
    cluster.start(node -> node.resource(Job.fixedRate("report", Duration.ofDays(1), body).build()));

    cluster.await(() -> polls.get() == 1);

    assertThat(failures()).isEmpty();
  }
}
