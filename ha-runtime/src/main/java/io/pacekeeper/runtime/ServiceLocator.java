package io.pacekeeper.runtime;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.runtime.operation.ActiveResources;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the application where services are active, from what the controller said last. Each answer
 * compares the clock with the end of the node's right to act: from then on, the other nodes may
 * have stopped or moved their services, too.
 */
@ToolApi
public final class ServiceLocator {
  private final String node;
  private final ActiveResources active;
  private final Duration riddenOut;
  private final LongSupplier nanoTime;
  private final CountDownLatch complete = new CountDownLatch(1);

  /** Until when callers wait for the reports; null until somebody needs them. */
  private final AtomicReference<@Nullable Long> deadline = new AtomicReference<>();

  private volatile Known known = new Known(new Effect.Located(List.of()), null);

  /** What the controller said, and when that is too old; null if it is not for now. */
  private record Known(Effect.Located located, @Nullable Long untilNanos) {}

  /**
   * Creates the locator of a node that knows nothing yet.
   *
   * @param riddenOut how long a node without a lease goes on answering when it is cut off
   * @param nanoTime the monotonic clock of the node
   */
  public ServiceLocator(
      String node, ActiveResources active, Duration riddenOut, LongSupplier nanoTime) {
    this.node = node;
    this.active = active;
    this.riddenOut = riddenOut;
    this.nanoTime = nanoTime;
  }

  /** Takes in what the controller says. Only the loop's thread calls this. */
  public void update(Effect.Located next) {
    Long until = next.untilNanos();
    if (until == null && !next.followed()) {
      Long before = known.untilNanos();
      until = before == null ? nanoTime.getAsLong() + riddenOut.toNanos() : before;
    }
    known = new Known(next, until);
    if (next.reports() != null) {
      complete.countDown();
    }
  }

  /** Returns the active instances of a resource without waiting; none if the node cannot know. */
  public List<ActiveInstance> find(String resource) {
    Known last = known;
    Long until = last.untilNanos();
    if (until != null && nanoTime.getAsLong() - until >= 0) {
      return List.of();
    }
    List<ActiveInstance> found = ServiceDirectory.find(last.located(), resource);
    if (last.located().followed()) {
      return found;
    }
    // A node that is cut off cannot write what it has stopped.
    return found.stream()
        .filter(one -> !one.node().equals(node) || active.has(resource, one.instance()))
        .toList();
  }

  /**
   * Returns the active instances of a resource.
   *
   * @param ask asks the controller to read the reports of all nodes from now on
   * @param timeout how long to wait for them. All calls share this time, so that they do not block
   *     while the store is away
   */
  List<ActiveInstance> locate(String resource, Runnable ask, Duration timeout) {
    long own = System.nanoTime() + timeout.toNanos();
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
    return find(resource);
  }
}
