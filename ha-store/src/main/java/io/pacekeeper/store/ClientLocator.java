package io.pacekeeper.store;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.core.controller.Effect.Interest;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Locates services for a program that is no node. From the first question on, one thread follows
 * the cluster. Another calls the listeners, so that they cannot hold up the answers. Thread-safe.
 * See docs/decisions/0025-locate.md.
 */
public final class ClientLocator implements AutoCloseable {
  private static final SafeLog LOG = new SafeLog(ClientLocator.class);
  private static final Interest LOCATIONS = new Interest("", false, true);

  private final ClusterClient client;
  private final ExecutorService threads;
  private final List<Registration> listeners = new CopyOnWriteArrayList<>();
  private final Semaphore news = new Semaphore(0);
  private final CountDownLatch answered = new CountDownLatch(1);
  private volatile StoredLocations known = StoredLocations.UNKNOWN;

  // Guarded by this.
  private @Nullable ClusterFollower follower;
  private long waitEndsNanos;

  /** A listener, and what it was told last. */
  private record Registration(
      String resource,
      Consumer<? super ServiceLocation> listener,
      AtomicReference<@Nullable ServiceLocation> told) {}

  public ClientLocator(ClusterClient client) {
    this.client = client;
    this.threads =
        Executors.newFixedThreadPool(
            2,
            new ThreadFactoryBuilder()
                .setDaemon(true)
                .setNameFormat("ha-" + client.cluster() + "-locate-%d")
                .build());
  }

  /** Answers from memory. The first callers share one timeout to wait for the first read. */
  public ServiceLocation locate(String resource) {
    Objects.requireNonNull(resource, "resource");
    requireOpen();
    if (answered.getCount() > 0) {
      try {
        // Without a read, the answer is empty and stale.
        boolean unused = answered.await(begin() - System.nanoTime(), TimeUnit.NANOSECONDS);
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
    listeners.add(new Registration(resource, listener, new AtomicReference<>()));
    if (answered.getCount() == 0) {
      wakeListeners();
    }
  }

  /** Begins to follow the cluster once, and returns when the wait for the first read ends. */
  private synchronized long begin() {
    requireOpen();
    if (follower == null) {
      ClusterFollower begun = client.follower();
      follower = begun;
      waitEndsNanos = System.nanoTime() + begun.timeout().toNanos();
      begun.followOnly(LOCATIONS);
      threads.execute(new RestartingRunnable(() -> follow(begun)));
      threads.execute(new RestartingRunnable(this::tellListeners));
    }
    return waitEndsNanos;
  }

  private void requireOpen() {
    if (threads.isShutdown()) {
      throw new IllegalStateException(
          "the connection to cluster " + client.cluster() + " is closed: connect again");
    }
  }

  private void follow(ClusterFollower from) {
    while (!threads.isShutdown()) {
      try {
        ClusterFollower.Seen seen = from.nextDocuments();
        set(StoredLocations.of(seen.documents(), seen.leases(), Instant.now()));
      } catch (InterruptedException e) {
        // Only close() ends this thread.
      } catch (HaException e) {
        set(known.cutOff());
        LOG.warn("cluster={} locations may be out of date: {}", client.cluster(), e.getMessage());
      } catch (RuntimeException | Error e) {
        set(known.cutOff());
        throw e;
      }
    }
  }

  private void set(StoredLocations newest) {
    known = newest;
    answered.countDown();
    wakeListeners();
  }

  private void wakeListeners() {
    if (news.availablePermits() == 0) {
      news.release();
    }
  }

  private void tellListeners() {
    while (!threads.isShutdown()) {
      try {
        news.acquire();
        for (Registration one : listeners) {
          LOG.attempt("call a listener of " + one.resource(), () -> tell(one));
        }
      } catch (InterruptedException e) {
        // A listener may have set the flag. Only close() ends this thread.
      }
    }
  }

  private void tell(Registration one) {
    ServiceLocation now = known.find(one.resource());
    if (!threads.isShutdown() && !now.equals(one.told().getAndSet(now))) {
      one.listener().accept(now);
    }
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
