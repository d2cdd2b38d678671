package io.pacekeeper.runtime;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Tells the application where services are active, from what the controller said last. */
final class ServiceLocator {
  private final CountDownLatch complete = new CountDownLatch(1);

  /** Until when callers wait for the reports; null until somebody needs them. */
  private final AtomicReference<@Nullable Long> deadline = new AtomicReference<>();

  private volatile Effect.Located located = new Effect.Located(List.of());

  void update(Effect.Located next) {
    located = next;
    if (next.reports() != null) {
      complete.countDown();
    }
  }

  /**
   * Returns the active instances of a resource.
   *
   * @param ask asks the controller to read the reports of all nodes from now on
   * @param patience how long to wait for them. All calls share this time, so that they do not block
   *     while the store is away
   */
  List<ActiveInstance> locate(String resource, Runnable ask, Duration patience) {
    long own = System.nanoTime() + patience.toNanos();
    Long until = deadline.compareAndExchange(null, own);
    if (until == null) {
      ask.run();
    }
    try {
      // Without the reports, the answer still has what was published.
      boolean unused =
          complete.await((until == null ? own : until) - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return ServiceDirectory.find(located, resource);
  }
}
