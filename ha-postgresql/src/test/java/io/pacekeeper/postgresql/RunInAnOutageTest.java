package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.programs.TcpProxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A daily run goes on while its node has lost the database for longer than its lease. */
class RunInAnOutageTest extends OnPostgres {
  private static final Duration LEASE = Duration.ofSeconds(4);

  @ParameterizedTest(name = "another node revokes the lease: {0}")
  @ValueSource(booleans = {false, true})
  void aRunThatEndsInTheOutageHasSucceeded(boolean revoked) {
    AtomicInteger calls = new AtomicInteger();
    AtomicBoolean returned = new AtomicBoolean();
    CountDownLatch work = new CountDownLatch(1);
    Resource job =
        Job.fixedRate(
                "report",
                Duration.ofDays(1),
                run -> {
                  calls.incrementAndGet();
                  work.await();
                  returned.set(true);
                })
            .build();
    Resource web = Resource.whileOpen("web", it -> () -> {}).build();
    TcpProxy network = closing(new TcpProxy(server.address()));
    HaNode node =
        closing(
            node(through(network.connectString()), "a")
                .lease(LEASE)
                .resource(job)
                .resource(web)
                .join());
    closing(work::countDown);
    soon().until(() -> calls.get() == 1 && node.isActive("web"));

    network.refuse();
    if (revoked) {
      HaNode other = closing(node(url, "b").resource(job).resource(web).join());
      soon().until(() -> other.isActive("web"));
      soon().until(() -> other.status().warnings().toString().contains("its run on a may go on"));
    } else {
      soon().during(LEASE).until(() -> !node.isActive("web"));
    }
    work.countDown();
    soon().until(returned::get);
    network.heal();

    soon()
        .ignoreExceptions()
        .until(() ->
            JobStatus.of(node.admin().checkpoints("report").get(0).values())
                    .orElseThrow()
                    .last()
                    .result()
                == JobStatus.Result.SUCCEEDED);
    assertThat(calls).hasValue(1);
  }
}
