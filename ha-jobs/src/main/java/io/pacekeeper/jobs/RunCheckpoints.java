package io.pacekeeper.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.CheckpointRefusedException.Reason;
import io.pacekeeper.api.CheckpointUncertainException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checkpoints as a run gets them. A job that has no room for its status never runs again. */
final class RunCheckpoints implements Checkpoints {
  private static final int MAX_KEYS = 9;
  private static final int MAX_BYTES = 2_048;
  private static final long TURN_NANOS = Duration.ofMillis(100).toNanos();
  private static final long OUTAGE_NANOS = Duration.ofMillis(500).toNanos();

  private final Activation job;

  /** Returns the transaction that they are part of. Null without one: the JVM may lack JDBC. */
  private final @Nullable Supplier<Connection> transaction;

  RunCheckpoints(Activation job, @Nullable Supplier<Connection> transaction) {
    this.job = job;
    this.transaction = transaction;
  }

  private Checkpoints shared() {
    return transaction == null ? job.checkpoints() : job.checkpoints().in(transaction.get());
  }

  @Override
  public Checkpoints in(Connection connection) {
    Objects.requireNonNull(connection, "transaction");
    return new RunCheckpoints(job, () -> connection);
  }

  @Override
  public Map<String, String> all() {
    return shared().all();
  }

  @Override
  public void save(Map<String, String> values) {
    if (!fit(values)) {
      throw tooLarge();
    }
    // A job that catches up uses the whole rate for its status, which must not fail its runs.
    try {
      saveThroughOutage(values);
    } catch (CheckpointRefusedException e) {
      if (e.reason() != Reason.TOO_OFTEN) {
        throw e;
      }
      pause(TURN_NANOS);
      saveThroughOutage(values);
    }
  }

  /** A run that outlives the lease waits for the store, until it is interrupted or asked to end. */
  private void saveThroughOutage(Map<String, String> values) {
    JobHost host = JobHost.of(job);
    long until = job.timer().nanoTime() + host.untilGraceInterrupts().toNanos();
    CheckpointUncertainException doubt = null;
    while (true) {
      HaException failure;
      try {
        shared().save(values);
        return;
      } catch (CheckpointUncertainException e) {
        doubt = e;
        failure = e;
      } catch (CheckpointRefusedException e) {
        // An earlier attempt may have been stored.
        failure = doubt == null ? e : doubt;
        if (e.reason() != Reason.UNAVAILABLE) {
          throw failure;
        }
      }
      if (transaction != null
          || Thread.currentThread().isInterrupted()
          || job.stopTimeLeft().isPresent()
          || job.timer().nanoTime() - until >= 0) {
        throw failure;
      }
      pause(OUTAGE_NANOS);
    }
  }

  /** As in any save, an interrupt does not end the wait. */
  private void pause(long nanos) {
    ServiceTimer timer = job.timer();
    long until = timer.nanoTime() + nanos;
    boolean interrupted = false;
    for (long left = nanos; left > 0; left = until - timer.nanoTime()) {
      try {
        timer.pause(Duration.ofNanos(left));
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public CompletionStage<Void> saveAsync(Map<String, String> values) {
    return fit(values) ? shared().saveAsync(values) : CompletableFuture.failedFuture(tooLarge());
  }

  /** Saves that are not confirmed yet do not count. */
  private boolean fit(Map<String, String> values) {
    for (String key : values.keySet()) {
      if (key.startsWith(JobRecord.PREFIX)) {
        throw new IllegalArgumentException(
            "the checkpoint "
                + key
                + " is reserved: take a key that does not begin with "
                + JobRecord.PREFIX);
      }
    }
    Map<String, String> own = new HashMap<>(all());
    own.putAll(values);
    own.entrySet()
        .removeIf(one -> one.getKey().startsWith(JobRecord.PREFIX) || one.getValue().isEmpty());
    long bytes =
        own.entrySet().stream()
            .mapToLong(one -> (one.getKey() + one.getValue()).getBytes(UTF_8).length)
            .sum();
    return own.size() <= MAX_KEYS && bytes <= MAX_BYTES;
  }

  private CheckpointRefusedException tooLarge() {
    if (transaction != null) {
      JobHost.of(job).transactions().fail(transaction.get());
    }
    return new CheckpointRefusedException(
        Reason.TOO_LARGE,
        "the checkpoints of %s were not saved: a job has room for %s keys and %s bytes of yours; keep more in a database"
            .formatted(job.resource(), MAX_KEYS, MAX_BYTES));
  }
}
