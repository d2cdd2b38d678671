package io.pacekeeper.api;

import io.pacekeeper.api.internal.BodyHost;
import io.pacekeeper.api.internal.StopPatience;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs a resource's long-running code (its body) on a thread of its own, and interrupts that thread
 * to stop the resource.
 *
 * <p>An interrupt can harm a body that is already cleaning up, because it closes the NIO channels
 * that the body still has to flush. This class assumes that a body is cleaning up once it has
 * learned of the stop from its activation, for example from {@code isValid()}. Such a body gets 2.5
 * s to finish, or half of the stop's time if that is less. Only then is it interrupted, with a
 * warning in the log.
 *
 * <p>A busy body may call {@code isValid()} only after it has been interrupted. If its interrupt
 * flag is still set then, this class clears the flag and gives the body the same time to finish. If
 * the body has cleared the flag itself, it is not interrupted again, because that would cut its
 * cleanup short.
 *
 * <p>See {@code docs/design/failures.md#stopping-without-losing-writes}.
 */
final class RunningAgent implements ResourceAgent {
  private static final long PAUSE_NANOS = 100_000_000;
  private static final int MAX_WRAPPERS = 10;

  /** Half of the default stop budget. Some clean-ups need the interrupt, as Kafka's close does. */
  private static final Duration CLEAN_UP = Duration.ofMillis(2_500);

  private final Resource.Body body;
  private final Resource.Check<? super Activation> check;
  private volatile boolean stopping;
  private @Nullable Thread thread;
  private @Nullable Activation granted;

  /** Whether the activation has told the body's thread of the end. Guarded by this. */
  private boolean told;

  /** Whether the stop's interrupt was omitted or cleared, and is still due. Guarded by this. */
  private boolean withheld;

  /** Whether the body has returned or thrown. Guarded by this. */
  private boolean ended;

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
    Thread runner =
        Thread.ofPlatform()
            .name("ha-resource-" + activation.resource().concat(number))
            .daemon()
            .unstarted(running);
    runner.setUncaughtExceptionHandler((dying, e) -> reportDeath(activation));
    if (activation instanceof BodyHost host) {
      host.whenEndIsTold(() -> endIsTold(runner));
    }
    granted = activation;
    thread = runner;
    runner.start();
  }

  @Override
  public void stop() throws InterruptedException {
    Thread runner = thread;
    synchronized (this) {
      stopping = true;
      if (runner == null) {
        return;
      }
      withheld = told;
      if (!withheld) {
        runner.interrupt();
      }
    }
    if (!awaitCleanUp(runner) && !isTold()) {
      // The body is in a long turn of its loop, so its clean-up is still to come.
      awaitToldOrEnded();
      awaitCleanUp(runner);
    }
    if (repeatInterrupt(runner) && granted instanceof BodyHost host) {
      host.cleanUpWasInterrupted();
    }
    runner.join();
  }

  private synchronized boolean repeatInterrupt(Thread runner) {
    boolean due = withheld && !ended;
    if (due) {
      runner.interrupt();
    }
    return due;
  }

  private void endIsTold(Thread runner) {
    if (Thread.currentThread().equals(runner)) {
      synchronized (this) {
        if (!told && stopping) {
          withheld = Thread.interrupted();
        }
        told = true;
        notifyAll();
      }
    }
  }

  private synchronized boolean isTold() {
    return told;
  }

  /** The stop's timeout ends this wait, as it ends the wait for the thread. */
  private synchronized void awaitToldOrEnded() throws InterruptedException {
    while (!told && !ended) {
      wait();
    }
  }

  /** Returns whether the body has ended. Waits in real time, as the body takes real time. */
  private boolean awaitCleanUp(Thread runner) throws InterruptedException {
    return StopPatience.await(
        Objects.requireNonNull(granted),
        CLEAN_UP,
        timeout -> {
          TimeUnit.NANOSECONDS.timedJoin(runner, timeout.toNanos());
          return !runner.isAlive();
        });
  }

  @Override
  public boolean monitor() throws Exception {
    Thread runner = thread;
    return runner != null && runner.isAlive() && check.works(Objects.requireNonNull(granted));
  }

  /** Waits for memory if need be: without a monitor, nobody else would notice the end. */
  private void reportDeath(Activation activation) {
    end();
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
    String reason =
        "it returned before it was stopped: if its work goes on in the background, as after"
            + " subscribe(), use whileOpen, and end the work in the close";
    try {
      body.run(activation);
    } catch (Throwable e) {
      reason = "it threw " + e;
      boolean stops = stopping || !activation.isValid();
      if (stops && !onlyEndsTheBody(e) && activation instanceof BodyHost host) {
        host.threwWhileStopping(e);
      }
    }
    end();
    if (!stopping) {
      activation.failed(reason);
    }
  }

  /**
   * Returns whether an exception only shows that the body has obeyed the stop, and so needs no
   * warning. An example is an {@code InterruptedException}, even inside an unchecked wrapper, which
   * a {@code Runnable} has to use.
   *
   * <p>Returns false if there is a suppressed exception, because that means that try-with-resources
   * has failed to close something.
   */
  private static boolean onlyEndsTheBody(Throwable thrown) {
    Throwable at = thrown;
    for (int depth = 0; at != null && depth < MAX_WRAPPERS; depth++) {
      if (at.getSuppressed().length > 0) {
        return false;
      }
      if (at instanceof InterruptedException || at instanceof ActivationEndedException) {
        return true;
      }
      at = at instanceof RuntimeException ? at.getCause() : null;
    }
    return false;
  }

  private synchronized void end() {
    ended = true;
    notifyAll();
  }
}
