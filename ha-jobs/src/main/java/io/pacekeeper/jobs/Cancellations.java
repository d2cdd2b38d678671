package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.internal.ActivationTimer;
import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What cancels the work of one run. */
final class Cancellations {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  /** How long a cancellation that blocks holds up the others. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Activation job;

  /** The newest is first, because the run most likely waits for that. */
  private final Deque<JobRun.Cancellation> open = new ConcurrentLinkedDeque<>();

  /** These come before all others, and do not block. */
  private final Deque<JobRun.Cancellation> ahead = new ConcurrentLinkedDeque<>();

  private volatile boolean cancelled;

  Cancellations(Activation job) {
    this.job = job;
  }

  JobRun.Registration add(JobRun.Cancellation action) {
    return add(open, action);
  }

  private JobRun.Registration add(Deque<JobRun.Cancellation> actions, JobRun.Cancellation action) {
    actions.addFirst(Objects.requireNonNull(action, "action"));
    if (cancelled) {
      cancel();
    }
    return () -> actions.remove(action);
  }

  JobRun.Registration addAhead(JobRun.Cancellation action) {
    return add(ahead, action);
  }

  boolean isCancelled() {
    return cancelled;
  }

  /** Returns at once, because a cancellation may block. */
  void cancel() {
    cancelled = true;
    callAfter(Duration.ZERO);
  }

  private void callAfter(Duration delay) {
    if (!ahead.isEmpty() || !open.isEmpty()) {
      var _ = ActivationTimer.ofNode(job).schedule(delay, job.withLogContext(this::callAll));
    }
  }

  private void callAll() {
    callAfter(PATIENCE);
    callEach(ahead);
    callEach(open);
  }

  private void callEach(Deque<JobRun.Cancellation> actions) {
    for (var action = actions.poll(); action != null; action = actions.poll()) {
      try {
        action.cancel();
      } catch (Throwable e) {
        LOG.warn("job={} could not cancel the work of its run", job.resource(), e);
      }
    }
  }
}
