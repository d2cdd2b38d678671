package io.pacekeeper.simulator.life;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.slf4j.MDC;

/** Hours of real jobs on three nodes, with rollouts, pauses, a group, broken nodes and crashes. */
final class JobHistory implements AutoCloseable {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration LONGEST_RUN = Duration.ofHours(3);
  private static final int EVENTS = 25;

  private enum Manner {
    LOOKS_WHETHER_TO_END,
    HEEDS_THE_INTERRUPT,
    NEEDS_CANCELLING,
    IGNORES_EVERYTHING
  }

  private final List<JobAccount> jobs;
  private final long seed;
  private final SeededRandom random;
  private final int room;
  private final TestCluster cluster = TestCluster.inMemory(3);
  private volatile String broken = "";
  private volatile boolean rollingOut;
  private volatile boolean healed;
  private volatile ServiceTimer clock;

  JobHistory(long seed) {
    this.seed = seed;
    random = new SeededRandom(seed);
    room = random.pick(List.of(1, 2, 100));
    jobs = IntStream.range(0, 5).mapToObj(i -> new JobAccount("job" + i, random)).toList();
  }

  private void declare(NodeBuilder<?> node) {
    node.jobThreads(room)
        .resource(
            Resource.whileOpen(
                    "pool",
                    activation -> {
                      clock = activation.timer();
                      return () -> {};
                    })
                .group("batch", 1)
                .build());
    for (int i = 0; i < jobs.size(); i++) {
      int position = i + 2;
      Job job = jobs.get(i).job(this::work);
      node.resource((i < 2 ? job.resource(it -> it.group("batch", position)) : job).build());
    }
  }

  private void work(JobRun run) throws Exception {
    if (broken.equals(MDC.get("pacekeeper.node"))) {
      throw new IOException("no disk");
    }
    SeededRandom own =
        new SeededRandom(
            Objects.hash(seed, run.activation().resource(), run.dueTime(), run.attempt()));
    Manner manner = own.pick(List.of(Manner.values()));
    ServiceTimer timer = run.activation().timer();
    long end = timer.nanoTime() + (LONGEST_RUN.toNanos() >> own.below(24));
    AtomicBoolean cancelled = new AtomicBoolean();
    try (var registration = run.onCancel(() -> cancelled.set(true))) {
      while (timer.nanoTime() < end && !healed) {
        // A closing node halts for a run that ignores everything, so the rollout ends that.
        if (manner == Manner.LOOKS_WHETHER_TO_END
            ? run.isAskedToEnd()
            : (cancelled.get() && (manner == Manner.NEEDS_CANCELLING || rollingOut))) {
          throw new InterruptedException();
        }
        try {
          timer.pause(Duration.ofNanos(Math.min(end - timer.nanoTime(), ofSeconds(5).toNanos())));
        } catch (InterruptedException e) {
          if (manner == Manner.HEEDS_THE_INTERRUPT || run.activation().untilForcedStop().isZero()) {
            throw e;
          }
        }
      }
    }
  }

  /** Returns what became of all due times. */
  List<String> live() {
    cluster.start(this::declare);
    for (int i = 0; i < EVENTS; i++) {
      pass();
      happen(random.pick(cluster.nodes()), random.pick(jobs));
    }
    broken = "";
    healed = true;
    Instant until = clock.now();
    cluster.advance(ofMinutes(45));
    ClusterStatus status = cluster.node(cluster.nodes().get(0)).status();
    assertThat(status.problems())
        .allMatch(problem -> problem.contains("warning") || problem.contains("open due times"));
    assertThat(status.warnings())
        .allMatch(warning -> warning.contains("has open due times"))
        .hasSize((int) jobs.stream().filter(job -> ledger(job.id).openCount() > 0).count());
    return jobs.stream().flatMap(job -> job.settle(START, until, ledger(job.id)).stream()).toList();
  }

  private void pass() {
    cluster.advance(ofSeconds(5).plusMillis(ofMinutes(60).toMillis() >> random.below(10)));
  }

  private void happen(String node, JobAccount account) {
    String job = account.id;
    switch (random.below(9)) {
      case 0 -> rollOut(() -> cluster.rollOut(this::declare));
      case 1 -> rollOut(() -> cluster.rollOutWithNewNames(this::declare));
      case 2 -> {
        cluster.admin().disable(job).apply();
        pass();
        cluster.admin().enable(job).apply();
      }
      case 3 -> {
        cluster.admin().standby(node).apply();
        pass();
        cluster.admin().endStandby(node).apply();
      }
      case 4 -> broken = node;
      case 5 -> {
        account.dropped(ledger(job));
        cluster.admin().cleanup(job).apply();
      }
      case 6, 7 -> jobs.forEach(this::runOpenTimes);
      default -> crash(node);
    }
  }

  private JobLedger ledger(String job) {
    return JobLedger.of(cluster.admin().checkpoints(job).get(0)).orElseThrow();
  }

  private void runOpenTimes(JobAccount job) {
    JobLedger ledger = ledger(job.id);
    if (ledger.openCount() > 0 && !cluster.activeOn(job.id).isEmpty()) {
      try {
        job.requested(ledger);
        cluster.admin().runJob(job.id).open().apply();
      } catch (HaException stopsOrWaitsForRoom) {
        assertThat(stopsOrWaitsForRoom)
            .hasMessageFindingMatch("try again|being stopped|not active");
      }
    }
  }

  private void rollOut(Runnable rollout) {
    rollingOut = true;
    cluster.advance(ofSeconds(6));
    rollout.run();
    rollingOut = false;
  }

  private void crash(String node) {
    while (jobs.stream().anyMatch(job -> job.hasJustEnded(clock.now()))) {
      cluster.advance(ofSeconds(1));
    }
    jobs.forEach(job -> job.crashes(node, clock.now()));
    cluster.crash(node);
    pass();
    cluster.restart(node);
  }

  @Override
  public void close() {
    healed = true;
    cluster.close();
  }
}
