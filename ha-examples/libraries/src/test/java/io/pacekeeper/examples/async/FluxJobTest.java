package io.pacekeeper.examples.async;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** In the first run, the sender throws an error that Reactor passes on to no subscriber. */
@Tag("slow")
class FluxJobTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final AtomicInteger orders = new AtomicInteger();

  private Mono<?> send(String order) {
    if (orders.incrementAndGet() == 1) {
      throw new StackOverflowError(order);
    }
    return Mono.empty();
  }

  @BeforeEach
  void loseTheStage() {
    FluxJob job =
        new FluxJob(Flux.just("order").hide().publishOn(Schedulers.boundedElastic()), this::send);
    cluster.start(node -> Job.annotated(job).forEach(node::resource));
    cluster.await(() -> orders.get() == 1);
  }

  private List<Result> results() {
    return JobLedger.of(cluster.admin().checkpoints("export").get(0)).orElseThrow().runs().stream()
        .map(JobLedger.Entry::result)
        .toList();
  }

  @Test
  void theRunFailsAndTheNextOneIsOnTime() {
    cluster.advance(ofMinutes(29));
    assertThat(results()).containsExactly(Result.RUNNING);

    cluster.advance(ofMinutes(32));

    cluster.await(() -> results().equals(List.of(Result.SUCCEEDED, Result.FAILED)));
  }

  @Test
  void aShutdownHaltsNothingAndTheRunIsRepeated() {
    cluster.node(cluster.awaitActive("export")).close();

    cluster.await(() -> results().equals(List.of(Result.SUCCEEDED, Result.INTERRUPTED)));
  }
}
