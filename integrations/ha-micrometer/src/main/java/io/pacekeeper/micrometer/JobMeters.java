package io.pacekeeper.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.NodeObserver.Outcome;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.LedgerText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The meters of a resource that turns out to be a job. The gauges are NaN while it is not active
 * here.
 */
final class JobMeters implements AutoCloseable {
  private final MeterRegistry registry;
  private final Tags tags;
  private final HaNode node;
  private final String id;
  private final List<Meter> own = new ArrayList<>();
  private final Map<Outcome, Counter> runs = new EnumMap<>(Outcome.class);
  private boolean closed;

  /**
   * Whether the resource is active as a numbered instance, such as a shard, and so cannot be a job.
   * This flag saves {@link #addIfJob} from looking up the activation again, which would scan all
   * instances.
   */
  private boolean numbered;

  /** The node no longer shows it once the stop begins, which may wait long for a run. */
  private volatile @Nullable Activation untilStopped;

  private record Seen(Activation activation, JobStatus status, Instant now) {
    JobLedger ledger() {
      return LedgerText.parse(JobHost.of(activation).ledger());
    }
  }

  JobMeters(MeterRegistry registry, Tags tags, HaNode node, String id) {
    this.registry = registry;
    this.tags = tags;
    this.node = node;
    this.id = id;
  }

  synchronized void addIfJob() {
    Seen job = closed || numbered ? null : activeJob();
    if (job != null) {
      untilStopped = job.activation();
      add();
    }
  }

  private @Nullable Seen activeJob() {
    try {
      Optional<Activation> active = node.activation(id);
      numbered = active.isPresent() && active.get().declaredInstances().isPresent();
      return numbered ? null : active.flatMap(JobMeters::seenIn).orElse(null);
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return null; // A stand-in for a node, or a service that has such keys for itself.
    }
  }

  synchronized void stopped() {
    untilStopped = null;
    numbered = false;
  }

  /** The first run can end before the start of its job has returned. */
  synchronized void ran(Outcome outcome) {
    add();
    Counter counter = runs.get(outcome);
    if (counter != null) {
      counter.increment();
    }
  }

  private void add() {
    if (closed || !own.isEmpty()) {
      return;
    }
    count(Outcome.SUCCESS, "succeeded");
    count(Outcome.FAILURE, "failed");
    count(Outcome.INTERRUPTED, "interrupted");
    time(
        MeterNames.JOB_OVERDUE,
        "For how long the next run has been due",
        seen -> seen.status().overdue(seen.now()).toMillis() / 1e3);
    time(
        MeterNames.JOB_SUCCESS_TIME,
        "When the last successful run ended, since the epoch",
        seen -> seconds(Instant.EPOCH, seen.status().lastSuccess()));
    time(
        MeterNames.JOB_DURATION,
        "How long the last run took, or has taken so far",
        seen -> {
          JobStatus.Run last = seen.status().last();
          return last == null || last.result() == JobStatus.Result.INTERRUPTED
              ? Double.NaN
              : seconds(last.began(), last.ended() == null ? seen.now() : last.ended());
        });
    gauge(
        MeterNames.JOB_RUNNING,
        "Whether a run is under way",
        seen -> seen.status().isRunning() ? 1 : 0);
    gauge(
        MeterNames.JOB_FAILURES,
        "Attempts that have failed or were interrupted since the last success",
        seen -> (double) JobOverview.unacknowledgedFailures(seen.status(), seen.ledger()));
    gauge(
        MeterNames.JOB_OPEN,
        "Due times that have not succeeded, and have no attempt left",
        seen -> (double) seen.ledger().openCount());
    gauge(
        MeterNames.JOB_SKIPPED,
        "Missed due times that the job has skipped so far, on any node",
        seen -> (double) seen.ledger().skippedCount());
  }

  private Optional<Seen> seen() {
    return node.activation(id)
        .or(() -> Optional.ofNullable(untilStopped))
        .flatMap(JobMeters::seenIn);
  }

  private static Optional<Seen> seenIn(Activation active) {
    return JobStatus.of(JobOverview.checkpoints(active))
        .map(status -> new Seen(active, status, active.timer().now()));
  }

  private static double seconds(Instant from, @Nullable Instant to) {
    return to == null ? Double.NaN : Duration.between(from, to).toMillis() / 1e3;
  }

  private double read(ToDoubleFunction<Seen> value) {
    return seen().map(value::applyAsDouble).orElse(Double.NaN);
  }

  private void count(Outcome outcome, String result) {
    Counter counter =
        Counter.builder(MeterNames.JOB_RUNS)
            .description("Runs that have ended on this node")
            .tags(tags.and("result", result))
            .register(registry);
    runs.put(outcome, counter);
    own.add(counter);
  }

  private void time(String name, String description, ToDoubleFunction<Seen> value) {
    own.add(
        TimeGauge.builder(name, () -> read(value), TimeUnit.SECONDS)
            .description(description)
            .tags(tags)
            .register(registry));
  }

  private void gauge(String name, String description, ToDoubleFunction<Seen> value) {
    own.add(
        Gauge.builder(name, () -> read(value))
            .description(description)
            .tags(tags)
            .register(registry));
  }

  @Override
  public synchronized void close() {
    closed = true;
    own.forEach(registry::remove);
  }
}
