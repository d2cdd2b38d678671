package io.pacekeeper.api.internal;

import io.pacekeeper.api.ServiceTimer;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the {@link CompletionStage} that an annotated method has returned. This class never
 * cancels the stage, because cancelling a future does not stop the work behind it.
 *
 * <p>Messages about a hang or a failure should name the application's method. But that method has
 * already returned, so it is in no stack trace. This class therefore records the method's name for
 * each waiting thread ({@link #awaitedBy}) and for each exception of a stage ({@link #failedWith}).
 *
 * <p>See {@code docs/design/services.md#asynchronous-methods}.
 */
public final class MethodStage {
  private static final Duration LONG = Duration.ofDays(365);
  private static final Map<Thread, String> WAITING = new ConcurrentHashMap<>();
  private static final Map<Throwable, String> FAILED =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * A future that completes when the method's {@code CompletionStage} does. It has its own type so
   * that a test cluster can recognize it. The test cluster then waits for it in real time, because
   * the application's threads do not follow the simulated clock.
   */
  public static final class End extends CompletableFuture<Boolean> {
    private End() {}
  }

  private final String place;
  private final @Nullable ServiceTimer timer;
  private final End end = new End();
  private volatile @Nullable Object value;
  private volatile @Nullable Throwable failure;

  /**
   * Starts observing the {@code CompletionStage} that a method has returned.
   *
   * @param timer the node's timer, or null to wait in real time
   */
  public MethodStage(Method method, CompletionStage<?> stage, @Nullable ServiceTimer timer) {
    this.place = "the stage of " + method.getDeclaringClass().getName() + "." + method.getName();
    this.timer = timer;
    whenWorkEnds(stage, this::completed);
  }

  /**
   * Calls an action when a {@code CompletionStage} completes. If the stage's result is another
   * stage, waits for that one too. Such nesting arises if the application uses {@code thenApply}
   * instead of {@code thenCompose}, and the work ends only with the inner stage.
   */
  public static void whenWorkEnds(
      CompletionStage<?> stage, BiConsumer<@Nullable Object, @Nullable Throwable> action) {
    follow(stage, Collections.newSetFromMap(new IdentityHashMap<>()), action);
  }

  private static void follow(
      CompletionStage<?> stage,
      Set<CompletionStage<?>> seen,
      BiConsumer<@Nullable Object, @Nullable Throwable> action) {
    seen.add(stage);
    // Use whenComplete(), because not every CompletionStage supports toCompletableFuture().
    var _ =
        stage.whenComplete((result, thrown) -> {
          if (result instanceof CompletionStage<?> inner && !seen.contains(inner)) {
            follow(inner, seen, action);
          } else {
            action.accept(result, thrown);
          }
        });
  }

  private void completed(@Nullable Object result, @Nullable Throwable thrown) {
    value = result;
    failure =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    end.complete(true);
  }

  /**
   * If the thread is waiting for a method's {@code CompletionStage}, returns a description such as
   * {@code the stage of shop.Feed.start}. Otherwise returns null.
   */
  public static @Nullable String awaitedBy(Thread thread) {
    return WAITING.get(thread);
  }

  /**
   * If a method's {@code CompletionStage} has failed with this exception, returns a description
   * such as {@code the stage of shop.Feed.start}. Otherwise returns null.
   */
  public static @Nullable String failedWith(Throwable thrown) {
    return FAILED.get(thrown);
  }

  public boolean isOpen() {
    return !end.isDone();
  }

  /** Returns the exception of the {@code CompletionStage}, or null if it has not failed. */
  public @Nullable Throwable failure() {
    return failure;
  }

  /** Waits until the {@code CompletionStage} has completed or the timeout has passed. */
  public void await(Duration timeout) throws InterruptedException {
    if (!isOpen()) {
      return;
    }
    WAITING.put(Thread.currentThread(), place);
    try {
      if (timer != null) {
        timer.await(end, timeout);
      } else {
        CountDownLatch done = new CountDownLatch(1);
        var _ = end.thenRun(done::countDown);
        var _ = done.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
      }
    } finally {
      WAITING.remove(Thread.currentThread());
    }
  }

  /**
   * Waits until the {@code CompletionStage} has completed. This wait needs no timeout, because the
   * node interrupts the thread when the operation times out.
   */
  public void await() throws InterruptedException {
    while (isOpen()) {
      await(LONG);
    }
  }

  /**
   * Waits until the {@code CompletionStage} has completed, ignoring interrupts, and then restores
   * the interrupt flag. If the wait takes too long, the node halts the JVM, as for any method that
   * ignores its interrupt.
   */
  public void awaitUninterruptibly() {
    boolean interrupted = false;
    while (isOpen()) {
      try {
        await();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the value of the completed {@code CompletionStage}, or throws its exception. */
  public @Nullable Object result() throws Throwable {
    Throwable thrown = failure;
    if (thrown != null) {
      FAILED.put(thrown, place);
      throw thrown;
    }
    return value;
  }
}
