package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.Job;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A run is due, and the companion has not confirmed its deadline: rule G7 of docs/design/grace.md.
 */
class JobWatchdogTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
  private final AtomicInteger runs = new AtomicInteger();

  @BeforeEach
  void aRunIsDue() {
    Resource job =
        Job.cron("report", "5 0 * * * *", ZoneOffset.UTC, run -> runs.incrementAndGet()).build();
    cluster.start(node ->
        node.resource(
            Resource.of(job.definition(), () -> withSlowCompanion(job.newAgent()))
                .withCheckpoints(true)));
    cluster.advance(ofSeconds(10));
  }

  @Test
  void theRunBeginsOnlyAfterTheConfirmation() {
    assertThat(runs).hasValue(0);

    confirmed.complete(true);
    cluster.advance(ofSeconds(1));

    assertThat(runs).hasValue(1);
  }

  @Test
  void aConfirmationAfterTheEndOfTheLeaseBeginsNoRun() {
    cluster.cutOffFromStore("node1");
    cluster.advance(ofSeconds(25));

    confirmed.complete(true);
    cluster.advance(ofSeconds(1));
    assertThat(runs).hasValue(0);

    cluster.reconnect("node1");
    cluster.advance(ofSeconds(10));
    assertThat(runs).hasValue(1);
  }

  @Test
  void aStopEndsTheWait() {
    cluster.admin().disable("report").applyAndWait(ofSeconds(5));

    assertThat(runs).hasValue(0);
  }

  private ResourceAgent withSlowCompanion(ResourceAgent agent) {
    return new ResourceAgent() {
      @Override
      public void start(Activation real) throws Exception {
        Object host =
            proxy(
                (self, method, arguments) ->
                    method.getName().equals("awaitWatchdog")
                        ? real.timer().await(confirmed, ofMillis(500))
                        : method.invoke(JobHost.of(real), arguments),
                JobHost.class);
        Object activation =
            proxy(
                (self, method, arguments) ->
                    method.getName().equals("jobHost") ? host : method.invoke(real, arguments),
                Activation.class,
                JobHost.Source.class);
        agent.start((Activation) activation);
      }

      @Override
      public void stop() throws Exception {
        agent.stop();
      }
    };
  }

  private static Object proxy(InvocationHandler handler, Class<?>... types) {
    return Proxy.newProxyInstance(JobHost.class.getClassLoader(), types, handler);
  }
}
