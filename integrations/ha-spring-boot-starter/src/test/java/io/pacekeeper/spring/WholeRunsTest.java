package io.pacekeeper.spring;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Span;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.TimedStages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes the usual ways to write a job through random moves, shutdowns, crashes and outages, and
 * counts their work from outside. Each due time must be done whole, or be listed as open, skipped
 * or dropped. If the job reads its due time, it must be open.
 */
@Tag("slow")
class WholeRunsTest {
  private static final Duration PERIOD = ofMinutes(5);
  private static final int STEPS = 10;
  private static final int STEP_SECONDS = 15;
  private static final int FAULTS = 12;

  @RegisterExtension final Contexts contexts = new Contexts();
  @AutoClose private final TestCluster cluster = TimedStages.cluster(3);

  private record Attempt(String job, Instant due, int number) {}

  private final Map<Attempt, AtomicInteger> steps = new ConcurrentHashMap<>();
  private final Map<String, Instant> first = new ConcurrentHashMap<>();
  private final Set<String> reading = new HashSet<>();
  private final Set<String> down = new HashSet<>();

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Boolean.getBoolean("pacekeeper.thorough") ? 40 : 3);
  }

  /** Returns the count of an attempt's steps. */
  private AtomicInteger work(JobRun run) {
    String job = run.activation().resource();
    Instant due =
        reading.contains(job)
            ? run.dueTime()
            : JobStatus.of(run.activation().checkpoints().all()).orElseThrow().last().dueTime();
    first.putIfAbsent(job, due);
    return steps.computeIfAbsent(new Attempt(job, due, run.attempt()), any -> new AtomicInteger());
  }

  private static void step(JobRun run, AtomicInteger work) throws InterruptedException {
    run.activation().timer().pause(ofSeconds(STEP_SECONDS));
    work.incrementAndGet();
  }

  private void throwsWhenAsked(JobRun run) throws InterruptedException {
    for (AtomicInteger work = work(run); work.get() < STEPS; step(run, work)) {
      run.throwIfAskedToEnd();
    }
  }

  private void returnsWhenAsked(JobRun run) throws InterruptedException {
    for (AtomicInteger work = work(run); work.get() < STEPS && !run.isAskedToEnd(); ) {
      step(run, work);
    }
  }

  private void catchesTheInterrupt(JobRun run) {
    try {
      for (AtomicInteger work = work(run); work.get() < STEPS; ) {
        step(run, work);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void ignoresTheInterrupt(JobRun run) {
    for (AtomicInteger work = work(run); work.get() < STEPS; work.incrementAndGet()) {
      Steps.blocking(run, STEP_SECONDS);
    }
  }

  class Streamed {
    @HaJob(value = "stage", fixedRate = "5min")
    public CompletableFuture<?> run(JobRun run) {
      return rest(run, work(run));
    }

    private CompletableFuture<Integer> rest(JobRun run, AtomicInteger work) {
      return work.get() == STEPS || run.isAskedToEnd()
          ? CompletableFuture.completedFuture(0)
          : Steps.stage(run, STEP_SECONDS)
              .thenRun(work::incrementAndGet)
              .thenCompose(any -> rest(run, work));
    }
  }

  class Advised {
    @HaJob(value = "advice", fixedRate = "5min")
    public void run(JobRun run) {
      AtomicInteger work = work(run);
      Steps.blocking(run, STEP_SECONDS);
      work.incrementAndGet();
    }

    @HaJob(value = "advised-stages", fixedRate = "5min")
    public CompletableFuture<?> begin(JobRun run) {
      AtomicInteger work = work(run);
      return Steps.stage(run, 5 * ForEachTenant.TENANT.get()).thenRun(work::incrementAndGet);
    }
  }

  private List<Resource> jobs(Random random) {
    contexts.start(context -> {
      context.registerBean(Streamed.class, Streamed::new);
      context.registerBean(
          "advised",
          Object.class,
          () -> ForEachTenant.advised(new Advised(), new ForEachTenant(STEPS)));
    });
    List<Resource> jobs = new ArrayList<>(contexts.resources());
    for (Job job :
        List.of(
            Job.fixedRate("throws", PERIOD, this::throwsWhenAsked),
            Job.fixedRate("returns", PERIOD, this::returnsWhenAsked),
            Job.fixedRate("catches", PERIOD, this::catchesTheInterrupt),
            Job.fixedRate("ignores", PERIOD, this::ignoresTheInterrupt))) {
      jobs.add(job.repeatInterrupted(random.nextInt(3) == 0).build());
    }
    jobs.stream()
        .map(Resource::id)
        .sorted()
        .filter(id -> random.nextBoolean())
        .forEach(reading::add);
    return jobs;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eachDueTimeIsDoneWholeOrListed(int seed) {
    Random random = new Random(seed);
    List<Resource> jobs = jobs(random);
    cluster.start(node -> jobs.forEach(node::resource));

    for (int i = 0; i < FAULTS; i++) {
      pass(30 + random.nextInt(200));
      suffer(random);
      restartThoseThatAreDown();
    }
    pass(600);
    jobs.forEach(job -> cluster.admin().disable(job.id()).apply());
    pass(200);

    jobs.forEach(job -> assertAccountedFor(job.id()));
    assertThat(steps.values()).as("runs were cut short").anyMatch(work -> work.get() < STEPS);
  }

  private void suffer(Random random) {
    String node = cluster.nodes().get(random.nextInt(3));
    switch (random.nextInt(4)) {
      case 0 -> {
        cluster.admin().standby(node).apply();
        pass(170);
        cluster.admin().endStandby(node).apply();
      }
      case 1 -> {
        despiteAHalt(() -> cluster.node(node).close());
        down.add(node);
        // The node leaves only as time passes, and may first wait for a run.
        int rounds = 0;
        do {
          pass(10);
        } while (!cluster.node(node).whenClosed().toCompletableFuture().isDone() && ++rounds < 60);
      }
      case 2 -> {
        cluster.crash(node);
        down.add(node);
        pass(30);
      }
      default -> {
        cluster.nodes().forEach(cluster::cutOffFromStore);
        pass(20 + random.nextInt(600));
        cluster.nodes().stream().filter(one -> !down.contains(one)).forEach(cluster::reconnect);
      }
    }
  }

  /** Time passes during a restart, so another node may halt meanwhile. */
  private void restartThoseThatAreDown() {
    while (!down.isEmpty()) {
      String node = down.iterator().next();
      despiteAHalt(() -> cluster.restart(node));
      down.remove(node); // Afterwards, because the restart may report this node's earlier halt.
    }
  }

  private void pass(int seconds) {
    for (int passed = 0; passed < seconds; passed += 10) {
      despiteAHalt(() -> cluster.advance(ofSeconds(10)));
    }
  }

  /** A run that ignores its interrupt halts its JVM. */
  private void despiteAHalt(Runnable action) {
    try {
      action.run();
    } catch (AssertionError failure) {
      List<String> halted =
          cluster.nodes().stream()
              .filter(node ->
                  String.valueOf(failure.getMessage()).startsWith(node + " would have halted"))
              .toList();
      if (halted.isEmpty()) {
        throw failure;
      }
      down.addAll(halted);
    }
  }

  private void assertAccountedFor(String job) {
    var saved = cluster.admin().checkpoints(job).get(0);
    JobStatus status = JobStatus.of(saved.values()).orElseThrow();
    JobLedger ledger = JobLedger.of(saved).orElseThrow();
    List<Span> listed = new ArrayList<>();
    ledger.open().forEach(open -> listed.add(new Span(open.first(), open.last(), open.count())));
    if (!reading.contains(job)) {
      listed.addAll(ledger.skipped());
      listed.addAll(ledger.dropped());
    }
    Instant pending = status.retryAt() == null ? status.nextDue() : status.last().dueTime();
    List<Instant> undone =
        new ArrayList<>(
            Stream.iterate(first.get(job), pending::isAfter, due -> due.plus(PERIOD)).toList());
    steps.forEach((attempt, work) -> {
      if (attempt.job().equals(job) && work.get() == STEPS) {
        undone.remove(attempt.due());
      }
    });

    assertThat(undone)
        .as("the unfinished due times of %s, which lists %s", job, listed)
        .allMatch(due ->
            listed.stream()
                .anyMatch(span -> !due.isBefore(span.first()) && !due.isAfter(span.last())))
        .hasSizeLessThanOrEqualTo(listed.stream().mapToInt(span -> (int) span.count()).sum());
  }
}
