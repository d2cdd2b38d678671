package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.JobStatusKey;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.lease.HeldGrace;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long each run of a job on this node may outlive the node's lease (its grace period),
 * and tells the job.
 *
 * <p>A node whose lease was revoked interrupts its runs before it joins again, because its new
 * incarnation inherits no grace period.
 *
 * <p>When the node shuts down, it shortens each grace period. Kubernetes may kill the JVM together
 * with its companion, so that nobody reports the death, and the job's next node would have to wait
 * for the whole period. The shortened period is about the job's stop timeout, so the stop can
 * finish even if the store goes down.
 *
 * <p>See {@code docs/design/grace.md}.
 */
public final class HeldGraces {
  /** A run is interrupted this long before the halt, so that a call of a minute ends in time. */
  private static final long WIND_DOWN_NANOS = Duration.ofSeconds(70).toNanos();

  /** What the stop of a job leaves its run after the interrupt. */
  private static final long STOP_MARGIN_NANOS = Duration.ofSeconds(10).toNanos();

  /** An activation whose checkpoints may name a grace. */
  private static final class Held {
    /** The newest record that the job has asked to save. */
    Input.Save newest;

    HeldGrace grace = HeldGrace.NONE;
    boolean asked;
    boolean leaves;
    long toldNanos;

    Held(Input.Save newest) {
      this.newest = newest;
    }

    boolean runs() {
      return JobRecord.hasRunIn(newest.values());
    }

    long goesOnNanos() {
      long nanos = grace.nanos() - WIND_DOWN_NANOS;
      if (leaves) {
        // The shorter grace must not cost the run its stop timeout.
        nanos =
            Math.min(newest.grace().toNanos() - WIND_DOWN_NANOS, grace.nanos() - STOP_MARGIN_NANOS);
      }
      return runs() && !asked ? Math.max(0, nanos) : 0;
    }
  }

  private final Outbox out;
  private final Map<LocalResource, Held> held = new LinkedHashMap<>();

  /** The last records of jobs that have stopped while their checkpoints may name a grace. */
  final Map<String, Input.Save> unsavedEnds = new LinkedHashMap<>();

  HeldGraces(Outbox out) {
    this.out = out;
  }

  /** A job wants to save its record. That counts even if the save is refused. */
  void saves(LocalResource job, Input.Save record, boolean withGrace) {
    Held one = held.get(job);
    if (one != null) {
      one.newest = record;
      tell(job, one);
    } else if (withGrace) {
      held.put(job, new Held(record));
    }
  }

  /** A write with this grace is about to be sent. */
  void sending(LocalResource job, Duration grace) {
    Held one = held.get(job);
    if (one != null) {
      one.grace = one.grace.sending(grace);
      tell(job, one);
    }
  }

  /**
   * That write was committed.
   *
   * @param more whether further saves wait, which may name a grace
   */
  void committed(LocalResource job, Duration grace, boolean more) {
    Held one = held.get(job);
    if (one != null && grace.isZero() && !more) {
      held.remove(job);
    } else if (one != null) {
      one.grace = one.grace.committed(grace);
      tell(job, one);
    }
  }

  /**
   * Records that the node is shutting down, which shortens the job's grace period to its stop
   * timeout plus 10 s. If this JVM is then killed, the job starts elsewhere after about 100 s by
   * default. If the lease ends and a run outlasts the shortened period, the JVM halts without
   * waiting for {@code drainTimeout}. The shorter period has to be stored, so a node that cannot
   * reach the store keeps the old one.
   */
  void leaves(LocalResource job) {
    Held one = held.get(job);
    if (one != null) {
      one.leaves = true;
    }
  }

  void stopped(LocalResource job) {
    Held one = held.remove(job);
    if (one != null && !one.runs()) {
      unsavedEnds.put(job.id, one.newest);
    }
  }

  /** Has all runs interrupted at the end of the lease. Their graces only put off the halt. */
  public void askToEnd() {
    held.forEach((job, one) -> {
      one.asked = true;
      tell(job, one);
    });
  }

  /** Ends all graces. Call it only while the lease leaves time for the stops. */
  public void forfeit() {
    held.keySet().forEach(job -> sending(job, Duration.ZERO));
  }

  private void tell(LocalResource job, Held one) {
    if (one.toldNanos != one.goesOnNanos()) {
      one.toldNanos = one.goesOnNanos();
      out.add(new Effect.RunGoesOn(job.id, job.token(), Duration.ofNanos(one.toldNanos)));
    }
  }

  public boolean hasUnsavedEnds() {
    return !unsavedEnds.isEmpty();
  }

  /** Returns what a node that ends has to say of them. */
  public List<String> describeUnsavedEnds() {
    return unsavedEnds.values().stream()
        .map(end ->
            "job %s could not store that its run for %s has ended as %s, so that run will count as crashed"
                .formatted(
                    end.resource(),
                    JobStatusKey.DUE.in(end.values()),
                    JobStatusKey.RESULT.in(end.values())))
        .toList();
  }

  /** Returns how much longer than a service a resource may be active. */
  public long graceNanos(LocalResource service) {
    Held one = held.get(service);
    return one == null ? 0 : one.grace.nanos();
  }

  /**
   * Returns whether a resource is a job whose run is still left in peace.
   *
   * @param lateNanos how long ago the permissions of services ended; negative before that
   */
  public boolean goesOn(LocalResource service, long lateNanos) {
    Held one = held.get(service);
    return one != null && one.goesOnNanos() > Math.max(0, lateNanos);
  }

  /** Returns the jobs whose runs are not interrupted when the services stop. */
  public List<String> goingOn() {
    return held.keySet().stream().filter(job -> goesOn(job, 0)).map(job -> job.id).toList();
  }

  /** Returns the time until {@link #goesOn} ends for the next run, or null if none goes on. */
  public @Nullable Long untilNextEnds(long lateNanos) {
    return held.values().stream()
        .map(Held::goesOnNanos)
        .filter(nanos -> nanos > Math.max(0, lateNanos))
        .min(Long::compare)
        .map(nanos -> nanos - lateNanos)
        .orElse(null);
  }
}
