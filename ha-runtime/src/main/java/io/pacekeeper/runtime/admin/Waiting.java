package io.pacekeeper.runtime.admin;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** How a caller lets time pass: in real time, or in the virtual time of a test. */
public interface Waiting {
  Moment now();

  /** Waits until a future is done, and returns whether it is. */
  boolean until(Future<?> future, Duration timeout) throws InterruptedException;

  void pause(Duration length) throws InterruptedException;

  /** Runs work beside the caller, and gives it its way to wait. */
  default void fork(Consumer<Waiting> work) {
    ChangeThreads.start(() -> work.accept(this));
  }

  /** Returns a waiting that blocks the calling thread. */
  static Waiting inRealTime(Supplier<Moment> clock) {
    return new Waiting() {
      @Override
      public Moment now() {
        return clock.get();
      }

      @Override
      public boolean until(Future<?> future, Duration timeout) throws InterruptedException {
        try {
          future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
          return true;
        } catch (ExecutionException | TimeoutException e) {
          return future.isDone();
        }
      }

      @Override
      public void pause(Duration length) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(length.toNanos());
      }
    };
  }
}
