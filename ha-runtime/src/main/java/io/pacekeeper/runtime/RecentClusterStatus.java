package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides a recent status of the cluster for metrics and health checks, which must not block while
 * the store hangs or the DC computes a long decision. The status is built on demand, on a separate
 * thread.
 *
 * <p>The DC, and the nodes next in line to become DC, have the store's documents in memory. Other
 * nodes have to read the store. The larger the cluster, the less often each node does so, which
 * keeps the total to at most one read per second.
 */
final class RecentClusterStatus {
  private static final Logger LOG = LoggerFactory.getLogger(RecentClusterStatus.class);
  private static final long TIMEOUT = Duration.ofMillis(250).toNanos();
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final long MIN_READ_INTERVAL = 10 * SECOND;

  /**
   * How long an outdated status stands in for one that is late: two scrapes at the default rate.
   */
  private static final long GRACE = 150 * SECOND;

  private final String cluster;
  private final Supplier<Moment> clock;
  private final Supplier<ClusterStatus> store;
  private @Nullable Attempt newest;
  private volatile @Nullable Made made;

  private record Attempt(FutureTask<Made> task, long begunNanos, @Nullable List<Stored> from) {}

  private record Made(ClusterStatus status, long begunNanos) {}

  /**
   * Creates one that knows nothing yet.
   *
   * @param store reads the status from the store, with a timeout
   */
  RecentClusterStatus(String cluster, Supplier<Moment> clock, Supplier<ClusterStatus> store) {
    this.cluster = cluster;
    this.clock = clock;
    this.store = store;
  }

  /** Returns the status, or nothing if a node that knows this much cannot tell it. */
  Optional<ClusterStatus> get(
      @Nullable LocalView view, String stack, Function<List<Stored>, LeaseTimes> times) {
    if (view == null || !view.isInTouch()) {
      made = null;
      return Optional.empty();
    }
    List<Stored> documents = view.knowledge().documents();
    long interval =
        documents != null
            ? SECOND
            : Math.max(MIN_READ_INTERVAL, view.knowledge().members().size() * SECOND);
    Moment now = clock.get();
    Attempt attempt = attempt(stack, documents, times, interval, now);
    try {
      long left = Math.max(0, TIMEOUT - (now.nanos() - attempt.begunNanos()));
      made = attempt.task().get(left, TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      LOG.trace("the status of {} is late", cluster);
    } catch (ExecutionException e) {
      LOG.debug("the status of {} is not known", cluster, e.getCause());
      made = null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Made last = made;
    return last == null || now.nanos() - last.begunNanos() > interval + GRACE
        ? Optional.empty()
        : Optional.of(last.status());
  }

  // The documents are copied after each change, so the same object says that nothing changed.
  @SuppressWarnings("ReferenceEquality")
  private synchronized Attempt attempt(
      String stack,
      @Nullable List<Stored> documents,
      Function<List<Stored>, LeaseTimes> times,
      long interval,
      Moment now) {
    Attempt last = newest;
    if (last != null
        && (!last.task().isDone()
            || (last.from() == documents && now.nanos() - last.begunNanos() < interval))) {
      return last;
    }
    Callable<Made> making =
        () -> {
          ClusterStatus status =
              documents == null
                  ? store.get()
                  : ClusterView.of(stack, documents, times.apply(documents), now.wall()).status();
          Made result = new Made(status, now.nanos());
          made = result; // For the next caller, if this one has stopped waiting.
          return result;
        };
    Attempt next = new Attempt(new FutureTask<>(making), now.nanos(), documents);
    try {
      Thread.ofPlatform().name("ha-" + cluster + "-status").daemon().start(next.task());
      newest = next;
    } catch (OutOfMemoryError noThread) {
      // The caller finds the status late. A health check that throws would get the JVM restarted.
      LOG.debug("there is no thread for the status of {}", cluster, noThread);
    }
    return next;
  }
}
