package io.pacekeeper.cli.demo;

import io.pacekeeper.api.Durations;
import java.io.PrintWriter;
import java.time.Duration;

/** Waits for a condition, reports when that takes long, and gives up in the end. */
final class ProgressWait {
  private static final Duration SILENCE = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final PrintWriter out;
  private final Duration limit;
  private final LivenessCheck livenessCheck;

  interface Condition {
    boolean holds();
  }

  /** Fails if the condition can never hold. */
  interface LivenessCheck {
    void check() throws DemoFailure;
  }

  ProgressWait(PrintWriter out, Duration limit, LivenessCheck livenessCheck) {
    this.limit = limit;
    this.out = out;
    this.livenessCheck = livenessCheck;
  }

  /**
   * Waits until a condition holds.
   *
   * @param what describes the condition, for the line {@code waiting for...}
   */
  void await(String what, Condition condition) throws DemoFailure, InterruptedException {
    long begun = System.nanoTime();
    long speakAt = begun + SILENCE.toNanos();
    while (!condition.holds()) {
      livenessCheck.check();
      long now = System.nanoTime();
      if (now - begun > limit.toNanos()) {
        throw new DemoFailure(
            "timed out after " + Durations.format(limit) + " waiting for " + what);
      }
      if (now - speakAt > 0) {
        out.println("... waiting for " + what + ": " + (now - begun) / 1_000_000_000 + " s");
        out.flush();
        speakAt += SILENCE.toNanos();
      }
      Thread.sleep(INTERVAL.toMillis());
    }
  }
}
