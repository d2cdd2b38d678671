package io.pacekeeper.runtime;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Refuses new threads to one class, as a JVM does that has none left. It applies to the thread that
 * creates it, and to the threads that descend from that one afterwards.
 */
public final class ThreadShortage implements AutoCloseable {
  private final String creator;
  private final AtomicInteger refused = new AtomicInteger();
  private volatile boolean lasts = true;

  /** The constructor of each thread asks this for the value that the thread inherits. */
  @SuppressWarnings("ThreadLocalUsage") // Tests that run at the same time must not share it.
  private final InheritableThreadLocal<Boolean> inherited =
      new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean value) {
          if (lasts && isCalledByCreator()) {
            refused.incrementAndGet();
            throw new OutOfMemoryError("unable to create native thread: planted by a test");
          }
          return value;
        }
      };

  /** Begins a shortage for the threads that this class creates itself. */
  public ThreadShortage(Class<?> creator) {
    this.creator = creator.getName();
    inherited.set(true);
  }

  private boolean isCalledByCreator() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(frame -> frame.getClassName().split("\\$", -1)[0])
                .filter(name -> name.startsWith("io.pacekeeper."))
                .filter(name -> !name.equals(ThreadShortage.class.getName()))
                .findFirst())
        .filter(creator::equals)
        .isPresent();
  }

  /** Ends the shortage, or lets it begin again. */
  public void lasts(boolean value) {
    lasts = value;
  }

  /** Returns how many threads were refused. */
  public int refusals() {
    return refused.get();
  }

  /** Waits until a thread was refused. */
  public void awaitRefusal() {
    await().pollDelay(Duration.ZERO).until(() -> refused.get() > 0);
  }

  @Override
  public void close() {
    lasts = false;
    inherited.remove();
  }
}
