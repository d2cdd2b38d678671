package io.pacekeeper.spring;

import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** Work of a run that takes some of the test's time. */
final class Steps {
  private Steps() {}

  /** Ignores an interrupt, as a call of JDBC does. */
  static void blocking(JobRun run, int seconds) {
    ServiceTimer timer = run.activation().timer();
    Instant end = timer.now().plusSeconds(seconds);
    try {
      try {
        timer.pause(ofSeconds(seconds));
      } catch (InterruptedException ignored) {
        timer.pause(Duration.between(timer.now(), end));
      }
    } catch (InterruptedException again) {
      throw new IllegalStateException("the node has crashed", again);
    }
  }

  static CompletableFuture<Boolean> stage(JobRun run, int seconds) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    var _ = run.activation().timer().schedule(ofSeconds(seconds), () -> done.complete(true));
    return done;
  }
}
