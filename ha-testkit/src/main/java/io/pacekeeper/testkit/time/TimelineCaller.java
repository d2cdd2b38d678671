package io.pacekeeper.testkit.time;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.runtime.admin.Waiting;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs blocking code in virtual time. Its thread and that of the timeline take turns, so that only
 * one of them runs, and everything happens in the same order in each run.
 */
public final class TimelineCaller implements Waiting {
  /** How long one turn may take in real time. */
  private static final Duration TURN = Duration.ofMinutes(1);

  private final Timeline timeline;
  private final Supplier<Moment> clock;
  private final BooleanSupplier alive;
  private final Semaphore ownTurn = new Semaphore(0);
  private final Semaphore timelinesTurn = new Semaphore(0);

  /** Counts the turns, so that each wait ends only once. */
  private long turns;

  private boolean killed;
  private boolean ended;

  private static final class CallerThread extends Thread {
    CallerThread(Runnable body) {
      super(body, "timeline-caller");
      setDaemon(true);
    }
  }

  /**
   * Creates a caller.
   *
   * @param alive asked after each wait; false has the effect of {@link #kill}
   */
  public TimelineCaller(Timeline timeline, Supplier<Moment> clock, BooleanSupplier alive) {
    this.timeline = timeline;
    this.clock = clock;
    this.alive = alive;
  }

  /** Returns whether the calling thread is that of any caller. */
  public static boolean isCurrent() {
    return Thread.currentThread() instanceof CallerThread;
  }

  /** Begins the work in the next event. Call it once, on the thread of the timeline. */
  public void start(Consumer<Waiting> work) {
    new CallerThread(
            () -> {
              ownTurn.acquireUninterruptibly();
              try {
                work.accept(this);
              } finally {
                ended = true;
                timelinesTurn.release();
              }
            })
        .start();
    timeline.after(0, () -> resume(0));
  }

  public boolean hasEnded() {
    return ended;
  }

  /** Ends the work: each of its waits throws a {@link CancellationException} from now on. */
  public void kill() {
    killed = true;
    resume(turns);
  }

  private void resume(long turn) {
    if (!ended && turn == turns) {
      turns++;
      ownTurn.release();
      if (!Uninterruptibles.tryAcquireUninterruptibly(
          timelinesTurn, TURN.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IllegalStateException(
            "an action that follows a change blocks, and time cannot pass meanwhile: let it return");
      }
    }
  }

  @Override
  public Moment now() {
    return clock.get();
  }

  @Override
  public boolean until(Future<?> future, Duration timeout) {
    if (!future.isDone()) {
      long turn = turns;
      var _ =
          ((CompletableFuture<?>) future)
              .whenComplete((value, failure) -> timeline.after(0, () -> resume(turn)));
      pause(timeout);
    }
    return future.isDone();
  }

  @Override
  public void pause(Duration length) {
    if (!killed) {
      long turn = turns;
      timeline.after(length.toNanos(), () -> resume(turn));
      timelinesTurn.release();
      ownTurn.acquireUninterruptibly();
    }
    killed |= !alive.getAsBoolean();
    if (killed) {
      throw new CancellationException("the caller of the change has ended");
    }
  }
}
