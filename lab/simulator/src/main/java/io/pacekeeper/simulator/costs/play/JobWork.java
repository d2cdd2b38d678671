package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.api.Activation;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.simulator.costs.draw.Cause;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.tally.Family;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

/**
 * The work of a job on all nodes, which reports the runs that are missed, cut short or done twice.
 */
final class JobWork {
  /** Each minute. With a cron expression, the due times are the same on every build. */
  static final String SCHEDULE = "0 * * * * *";

  private static final int PERIOD = 60;

  /** A due time this close to the end of the play is not missed, because its run may still come. */
  private static final int PATIENCE = 2 * PERIOD;

  private record Attempt(Activation activation, double begun) {}

  private final Stage stage;
  private final Timeline time;
  private final Service job;
  private final Set<Instant> done = ConcurrentHashMap.newKeySet();

  /** The runs that have not come to their own end. */
  private final List<Attempt> unfinished = new CopyOnWriteArrayList<>();

  JobWork(Stage stage, Service job) {
    this.stage = stage;
    this.time = stage.time();
    this.job = job;
  }

  void run(JobRun run, String node) throws InterruptedException {
    String name =
        "run of "
            + job.id()
            + " for "
            + run.dueTime().atOffset(ZoneOffset.UTC).toLocalTime()
            + " on "
            + node;
    stage.accounts().place(job, node);
    if (stage.faults().lasts(Cause.RUN, job, node, time.now())) {
      time.event("failed " + name);
      throw new IllegalStateException("the incident lets this run fail");
    }
    time.note(name);
    if (unfinished.stream().anyMatch(other -> other.activation.isValid())) {
      stage.accounts().pay(Family.OVERLAPS, job);
    }
    Attempt attempt = new Attempt(run.activation(), time.now());
    unfinished.add(attempt);
    run.activation().timer().pause(Duration.ofSeconds(stage.draw().runs().seconds()));
    unfinished.remove(attempt);
    time.note("end of the " + name);
    if (!done.add(run.dueTime())) {
      stage.accounts().pay(Family.TWICE, job);
    }
  }

  boolean hasMissedNothingFor(int seconds) {
    return missedSince(time.now() - seconds) == 0;
  }

  private long missedSince(double second) {
    // The epoch is a due time, too.
    double epoch = time.secondOf(Instant.EPOCH);
    long first = (long) Math.ceil((second - epoch) / PERIOD);
    long last = (long) Math.floor((time.now() - PATIENCE - epoch) / PERIOD);
    return LongStream.rangeClosed(first, last)
        .filter(due -> !done.contains(Instant.ofEpochSecond(due * PERIOD)))
        .count();
  }

  /** Books what has not happened. The run of a killed node cannot report its own end. */
  void settle() {
    for (long i = missedSince(0); i > 0; i--) {
      stage.accounts().pay(Family.MISSED, job);
    }
    for (Attempt attempt : unfinished) {
      if (attempt.begun + PERIOD < time.now()) {
        stage.accounts().pay(Family.INTERRUPTED, job);
      }
    }
  }
}
