package io.pacekeeper.spring.adapter;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/**
 * A part whose calls of the application pass a gate. It has stopped when the gate is locked.
 *
 * <p>A library can wait for a silent broker for minutes, and ignore interrupts. So it is called on
 * another thread, one call after the other, and a stop waits for that only for a while.
 */
abstract class GatedPart extends Part {
  private static final Logger LOG = LoggerFactory.getLogger(GatedPart.class);

  final Gate gate;

  private CompletableFuture<Void> lastCall = CompletableFuture.completedFuture(null);
  private boolean stopping;
  private boolean stopIsAwaited = true;

  GatedPart(String name, SmartLifecycle lifecycle, Gate gate) {
    super(name, lifecycle);
    this.gate = gate;
  }

  /** Returns when the library has sent its acknowledgements, and given back what it has fetched. */
  abstract void stopLibrary() throws InterruptedException;

  /** Interrupts the waits that keep a thread inside the gate for too long. */
  abstract void hurry(StopDeadline deadline);

  @Override
  void prepare() throws InterruptedException {
    await(lastCall::isDone, "still waits for its broker to answer its last stop");
    allow();
  }

  @Override
  void allow() {
    stopping = false;
    gate.open();
  }

  /** Starts on the other thread, and waits for that. */
  final void startOnAdapterThread(Runnable start) throws InterruptedException {
    callOnAdapterThread(start);
    await(lastCall::isDone, "has not started: check whether its broker answers");
    rethrowFailure();
  }

  @Override
  final boolean isStray() {
    return lastCall.isDone() && runs();
  }

  boolean runs() {
    return lifecycle.isRunning();
  }

  @Override
  final void beginStop() {
    if ((stopping && !lastCall.isDone()) || !(gate.isOpen() || runs())) {
      return;
    }
    stopping = true;
    stopIsAwaited = false;
    gate.close();
    callOnAdapterThread(() -> {
      try {
        stopLibrary();
      } catch (InterruptedException e) {
        throw new IllegalStateException("the stop of " + name + " was interrupted", e);
      }
    });
  }

  @Override
  final void awaitEnd(StopDeadline deadline) throws InterruptedException {
    await(
        () -> {
          hurry(deadline);
          return gate.lockIfQuiet(since -> lastCall.isDone() || deadline.isOver(since));
        },
        "still has a thread at work");
    if (!stopIsAwaited) {
      stopIsAwaited = true;
      if (lastCall.isDone()) {
        rethrowFailure();
      } else {
        warnOfSilence(name);
      }
    }
  }

  static void warnOfSilence(String name) {
    LOG.warn(
        "The stop of {} waits no longer for its broker, which may deliver the last messages again",
        name);
  }

  private void callOnAdapterThread(Runnable call) {
    lastCall = lastCall.exceptionally(earlier -> null).thenRunAsync(call, GatedPart::onNewThread);
  }

  static void onNewThread(Runnable task) {
    try {
      Thread.ofPlatform().name("pacekeeper-adapter").daemon().start(task);
    } catch (OutOfMemoryError noThread) {
      task.run();
    }
  }

  private void rethrowFailure() {
    try {
      lastCall.join();
    } catch (CompletionException e) {
      ReflectionUtils.rethrowRuntimeException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }
}
