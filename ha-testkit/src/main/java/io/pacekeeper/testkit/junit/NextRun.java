package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets time pass until a run of a job has ended. */
final class NextRun {
  private final TestCluster cluster;
  private final World world;
  private final String job;
  private @Nullable Activation active;
  private Map<String, String> values = Map.of();
  private @Nullable JobStatus status;
  private JobStatus.@Nullable Run lastEnded;

  NextRun(TestCluster cluster, World world, String job) {
    this.cluster = cluster;
    this.world = world;
    this.job = job;
  }

  JobStatus.Run await() {
    // After a crash no node tells whether a run of this millisecond has ended before the call.
    Instant from =
        world
            .clock()
            .now()
            .wall()
            .truncatedTo(ChronoUnit.MILLIS)
            .plusMillis(read() == null ? 1 : 0);
    JobStatus.Run before = endedSince(from);
    cluster.awaitActive(job);
    JobStatus known = read();
    if (known == null) {
      throw new IllegalArgumentException(job + " is no job: use advance or await for a service");
    }
    BooleanSupplier ended =
        () -> {
          JobStatus.Run run = endedSince(from);
          return run != null && !run.equals(before);
        };
    // The next time changes if the job skips what it has missed, or has a new schedule.
    Instant awaited = null;
    while (!ended.getAsBoolean() && !known.isRunning() && !known.nextRun().equals(awaited)) {
      if (JobOverview.awaitsRequest(known)) {
        throw new IllegalStateException(
            job + " runs only on request: use admin().runJob or admin().trigger");
      }
      awaited = known.nextRun();
      JobStatus unchanged = known;
      world.run(until(awaited).plus(world.maxWait()), () -> !unchanged.equals(read()));
      known = Objects.requireNonNull(read());
    }
    cluster.await(ended);
    return Objects.requireNonNull(lastEnded);
  }

  private Duration until(Instant due) {
    Duration time = Duration.between(world.clock().now().wall(), due);
    if (!(world instanceof MemoryWorld) && time.compareTo(world.maxWait()) > 0) {
      throw new IllegalStateException(
          "%s is due at %s, and on ZooKeeper the time is real: test in memory, or use admin().trigger"
              .formatted(job, due));
    }
    return time.isNegative() ? Duration.ZERO : time;
  }

  /** A run that a crash has interrupted is not the one that the test waits for. */
  private JobStatus.@Nullable Run endedSince(Instant from) {
    JobStatus known = read();
    JobStatus.Run run = known == null ? null : known.last();
    Instant ended =
        run == null || run.result() == JobStatus.Result.INTERRUPTED ? null : run.ended();
    if (ended != null && !ended.isBefore(from)) {
      lastEnded = run;
    }
    return lastEnded;
  }

  /**
   * Returns the status that was seen last. This is called after each event, so it parses only what
   * is new.
   */
  private @Nullable JobStatus read() {
    if (active == null || !active.isValid()) {
      for (String node : cluster.activeOn(job)) {
        active = cluster.node(node).activation(job).orElse(active);
      }
    }
    Map<String, String> now = active == null ? values : JobOverview.checkpoints(active);
    if (!now.equals(values)) {
      values = now;
      status = JobStatus.of(now).orElse(null);
    }
    return status;
  }
}
