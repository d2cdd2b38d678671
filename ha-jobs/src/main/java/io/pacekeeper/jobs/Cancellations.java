package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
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

  private volatile boolean cancelled;

  Cancellations(Activation job) {
    this.job = job;
  }

  JobRun.Registration add(JobRun.Cancellation action) {
    open.addFirst(Objects.requireNonNull(action, "action"));
    if (cancelled) {
      cancel();
    }
    return () -> open.remove(action);
  }

  /** Returns at once, because a cancellation may block. */
  void cancel() {
    cancelled = true;
    callAfter(Duration.ZERO);
  }

  private void callAfter(Duration delay) {
    if (!open.isEmpty()) {
      var unused = job.timer().schedule(delay, job.withLogContext(this::callAll));
    }
  }

  private void callAll() {
    callAfter(PATIENCE);
    for (var action = open.poll(); action != null; action = open.poll()) {
      try {
        action.cancel();
      } catch (Throwable e) {
        LOG.warn("job={} could not cancel the work of its run", job.resource(), e);
      }
    }
  }
}
