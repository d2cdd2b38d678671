package io.pacekeeper.store;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.core.controller.Effect.Interest;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.thread.Backoff;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Locates services for a program that is not a node. Thread-safe. From the first call on, one
 * thread watches the cluster. A second thread calls the listeners, so that a slow listener cannot
 * delay the watching thread. A third thread logs slow listeners.
 *
 * <p>If the watching thread fails, as on a full heap, locations are stale until it has recovered.
 * If a thread cannot be started, {@link #start} or the first {@link #locate} or {@link
 * #addListener} throws. No later call starts the threads, so the application has to close the
 * client and connect again.
 *
 * <p>See {@code docs/design/shards.md#finding-a-service}.
 */
public final class ClientLocator implements AutoCloseable {
  private static final SafeLog LOG = new SafeLog(ClientLocator.class);
  private static final Interest LOCATIONS = new Interest("", false, true);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  private final DeferredClient client;
  private final ScheduledThreadPoolExecutor threads;
  private final LocationListeners listeners;
  private final CountDownLatch answered = new CountDownLatch(1);
  private volatile StoredLocations known = StoredLocations.UNKNOWN;

  // Guarded by this.
  private @Nullable ClusterFollower follower;
  private boolean begun;
  private long waitEndsNanos;

  public ClientLocator(DeferredClient client) {
    this.client = client;
    this.threads =
        new ScheduledThreadPoolExecutor(
            3,
            Thread.ofPlatform().name("ha-" + client.cluster() + "-locate-", 0).daemon().factory());
    threads.setRemoveOnCancelPolicy(true);
    this.listeners = new LocationListeners(client.cluster(), id -> known.find(id), threads);
  }

  /** Connects in the background. Until the first read, each answer is empty and stale at once. */
  public synchronized void start() {
    answered.countDown();
    startThreads();
  }

  /** Answers from memory. The first callers share one timeout to wait for the first read. */
  public ServiceLocation locate(String resource) {
    Objects.requireNonNull(resource, "resource");
    requireOpen();
    if (answered.getCount() > 0) {
      try {
        // Without a read, the answer is empty and stale.
        var _ = answered.await(begin() - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return known.find(resource);
  }

  /** Adds a listener, which is told the current answer first. */
  public void addListener(String resource, Consumer<? super ServiceLocation> listener) {
    Objects.requireNonNull(resource, "resource");
    Objects.requireNonNull(listener, "listener");
    begin();
    listeners.add(resource, listener);
    if (answered.getCount() == 0) {
      listeners.wake();
    }
  }

  /** Removes a listener without waiting for its current call. Returns whether it was there. */
  public boolean removeListener(String resource, Consumer<? super ServiceLocation> listener) {
    return listeners.remove(
        Objects.requireNonNull(resource, "resource"), Objects.requireNonNull(listener, "listener"));
  }

  /** Begins to follow the cluster once, and returns when the wait for the first read ends. */
  private synchronized long begin() {
    requireOpen();
    if (!begun) {
      waitEndsNanos = System.nanoTime() + follower(client.get()).timeout().toNanos();
      startThreads();
    }
    return waitEndsNanos;
  }

  private synchronized void startThreads() {
    begun = true;
    threads.execute(new RestartingRunnable(this::follow));
    threads.execute(new RestartingRunnable(listeners::tellUntilShutdown));
  }

  private synchronized ClusterFollower follower(ClusterClient connected) {
    requireOpen();
    if (follower == null) {
      follower = connected.follower();
      follower.followOnly(LOCATIONS);
    }
    return follower;
  }

  private void requireOpen() {
    if (threads.isShutdown()) {
      throw client.closedException();
    }
  }

  private void follow() {
    while (!threads.isShutdown()) {
      try {
        ClusterFollower.Seen seen = follower(awaitConnection()).nextDocuments();
        set(StoredLocations.of(seen.documents(), seen.leases(), Instant.now()));
      } catch (InterruptedException e) {
        // Only close() ends this thread.
      } catch (HaException e) {
        set(known.cutOff());
        LOG.warn("cluster={} locations may be out of date: {}", client.cluster(), e.getMessage());
      } catch (RuntimeException | Error e) {
        set(known.cutOff());
        if (!threads.isShutdown()) {
          throw e;
        }
      }
    }
  }

  /** Tries to connect until that succeeds, and logs each new cause of a failure. */
  private ClusterClient awaitConnection() throws InterruptedException {
    Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
    String logged = null;
    while (true) {
      try {
        ClusterClient connected = client.get();
        if (logged != null) {
          LOG.info("cluster={} the client is connected", client.cluster());
        }
        return connected;
      } catch (HaException e) {
        requireOpen();
        String cause = String.valueOf(e.getMessage());
        if (!cause.equals(logged)) {
          LOG.warn(
              "cluster={} the client cannot connect, and keeps trying: {}",
              client.cluster(),
              cause);
          logged = cause;
        }
        TimeUnit.NANOSECONDS.sleep(pauses.next().toNanos());
      }
    }
  }

  private void set(StoredLocations newest) {
    known = newest;
    answered.countDown();
    listeners.wake();
  }

  /** Ends the threads and their connection, but not the client. */
  @Override
  public synchronized void close() {
    threads.shutdownNow();
    answered.countDown();
    if (follower != null) {
      follower.close();
    }
  }
}
