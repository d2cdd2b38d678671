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
 * The stage that an annotated method has returned, for the thread that waits for it. Nothing here
 * cancels the stage, because a cancelled future says nothing about its work.
 *
 * <p>Once the method has returned, no stack trace shows it. So this class also knows which method a
 * thread is waiting for, and which method a failure came from. A halt prints that.
 *
 * <p>See {@code docs/design/services.md#asynchronous-methods}.
 */
public final class MethodStage {
  private static final Duration LONG = Duration.ofDays(365);
  private static final Map<Thread, String> WAITING = new ConcurrentHashMap<>();
  private static final Map<Throwable, String> FAILED =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * Completes with the stage. By this type, a test cluster sees that real threads may be at work.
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
   * Follows a stage.
   *
   * @param timer the node's timer, or null to wait in real time
   */
  public MethodStage(Method method, CompletionStage<?> stage, @Nullable ServiceTimer timer) {
    this.place = "the stage of " + method.getDeclaringClass().getName() + "." + method.getName();
    this.timer = timer;
    whenWorkEnds(stage, this::completed);
  }

  /**
   * Calls an action with the result of a stage, or with that of the stage inside it. {@code
   * thenApply} in place of {@code thenCompose} yields a stage that completes with another one,
   * while the work of that one goes on.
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
    // Not every stage supports toCompletableFuture().
    var unused =
        stage.whenComplete(
            (result, thrown) -> {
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

  /** Returns words such as {@code the stage of shop.Feed.start} if a thread waits for a stage. */
  public static @Nullable String awaitedBy(Thread thread) {
    return WAITING.get(thread);
  }

  /** Returns the same words if a stage has failed with this exception. */
  public static @Nullable String failedWith(Throwable thrown) {
    return FAILED.get(thrown);
  }

  public boolean isOpen() {
    return !end.isDone();
  }

  /** Returns what the stage has failed with, or null if it is open or has succeeded. */
  public @Nullable Throwable failure() {
    return failure;
  }

  /** Waits until the stage has completed or the timeout has passed. */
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
        var unused = end.thenRun(done::countDown);
        var unusedInTime = done.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
      }
    } finally {
      WAITING.remove(Thread.currentThread());
    }
  }

  /** Waits until the stage has completed. The timeout of the operation interrupts this wait. */
  public void await() throws InterruptedException {
    while (isOpen()) {
      await(LONG);
    }
  }

  /**
   * Waits like a method that ignores its interrupt, so the node halts its JVM if the stage takes
   * too long. The thread keeps its interrupt status.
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

  /** Returns the value of the completed stage, or throws what a blocking method would throw. */
  public @Nullable Object result() throws Throwable {
    Throwable thrown = failure;
    if (thrown != null) {
      FAILED.put(thrown, place);
      throw thrown;
    }
    return value;
  }
}
