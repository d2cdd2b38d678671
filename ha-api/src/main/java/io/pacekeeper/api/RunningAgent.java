package io.pacekeeper.api;

import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs the body of a resource on its own thread, and interrupts it to stop the resource. */
final class RunningAgent implements ResourceAgent {
  private static final long PAUSE_NANOS = 100_000_000;

  private final Resource.Body body;
  private final Resource.Check<? super Activation> check;
  private volatile boolean stopping;
  private @Nullable Thread thread;
  private @Nullable Activation granted;

  RunningAgent(Resource.Body body, Resource.Check<? super Activation> check) {
    this.body = body;
    this.check = check;
  }

  @Override
  public void start(Activation activation) {
    Runnable running = activation.withLogContext(() -> run(activation));
    // By this name the node finds a body that has called System.exit, or that it halts for.
    String number =
        activation.instance() == 0 ? "" : ":".concat(Integer.toString(activation.instance()));
    Thread runner = new Thread(running, "ha-resource-" + activation.resource().concat(number));
    runner.setDaemon(true);
    runner.setUncaughtExceptionHandler((dying, e) -> reportDeath(activation));
    granted = activation;
    thread = runner;
    runner.start();
  }

  @Override
  public void stop() throws InterruptedException {
    stopping = true;
    Thread runner = thread;
    if (runner != null) {
      runner.interrupt();
      runner.join();
    }
  }

  @Override
  public boolean monitor() throws Exception {
    Thread runner = thread;
    return runner != null && runner.isAlive() && check.works(Objects.requireNonNull(granted));
  }

  /** Waits for memory if need be: without a monitor, nobody else would notice the end. */
  private void reportDeath(Activation activation) {
    for (boolean first = true; !stopping; first = false) {
      try {
        if (!first) {
          Thread.interrupted();
          LockSupport.parkNanos(this, PAUSE_NANOS);
        }
        activation.failed("its thread has died, most likely because the heap was full");
        return;
      } catch (OutOfMemoryError stillFull) {
        // Try again.
      }
    }
  }

  // Anything that ends the body early, even an Error, is a failure of the resource.
  private void run(Activation activation) {
    String reason = "it returned before it was stopped";
    try {
      body.run(activation);
    } catch (Throwable e) {
      reason = "it threw " + e;
    }
    if (!stopping) {
      activation.failed(reason);
    }
  }
}
