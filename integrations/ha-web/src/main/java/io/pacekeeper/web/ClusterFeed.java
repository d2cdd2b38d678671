package io.pacekeeper.web;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterFollower;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the cluster once for all viewers of the page, using the credentials of one of them. This
 * reveals nothing to the other viewers, because everybody who can log in may read the same data.
 * Thread-safe.
 */
final class ClusterFeed {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterFeed.class);

  /** The store says nothing when it takes a right away, so the follower has to ask. */
  private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

  /**
   * What there is to see.
   *
   * @param view the cluster as it was seen last, or null
   * @param parts the JSON of each part of the page, by key
   * @param problem why the cluster cannot be seen now, or null
   */
  record Snapshot(
      long number,
      @Nullable ClusterView view,
      Map<String, String> parts,
      @Nullable String problem) {}

  private final Sessions sessions;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(2, Thread.ofPlatform().name("ha-web").daemon().factory());
  private Snapshot newest = new Snapshot(0, null, Map.of(), null);
  private @Nullable Session owner;
  private @Nullable Future<?> following;

  ClusterFeed(Sessions sessions) {
    this.sessions = sessions;
    var _ =
        threads.scheduleWithFixedDelay(
            this::check, CHECK_EVERY.toMillis(), CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the newest snapshot as soon as it has a higher number, or after the timeout. */
  synchronized Snapshot await(long number, Duration timeout) throws InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    while (newest.number() <= number && System.nanoTime() - until < 0) {
      TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
    }
    return newest;
  }

  /** Makes sure that the cluster is followed with a session that still lasts, and returns that. */
  @Nullable Session follow() {
    List<Session> current = sessions.current();
    synchronized (this) {
      if ((owner == null || !current.contains(owner) || (following != null && following.isDone()))
          && !threads.isShutdown()) {
        if (following != null) {
          following.cancel(true);
        }
        Session next = current.isEmpty() ? null : current.get(0);
        owner = next;
        following = next == null ? null : threads.submit(() -> read(next));
        newest = next == null ? new Snapshot(newest.number(), null, Map.of(), null) : newest;
      }
      return owner;
    }
  }

  private void check() {
    try {
      Session session = follow();
      if (session != null) {
        session.check(CHECK_EVERY);
      }
    } catch (RuntimeException e) {
      LOG.debug("the page could not ask the store about a login", e);
    }
  }

  private void read(Session session) {
    try (ClusterFollower cluster = session.client.follower()) {
      while (true) {
        try {
          ClusterView seen = cluster.next();
          publish(seen, ClusterParts.of(session.client.cluster(), seen, seen.status()), null);
        } catch (HaException e) {
          cutOff(String.valueOf(e.getMessage()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.warn("the page cannot show the cluster", e);
      cutOff(PageFiles.text("internal"));
    }
  }

  private synchronized void cutOff(String problem) {
    publish(newest.view(), newest.parts(), problem);
  }

  private synchronized void publish(
      @Nullable ClusterView view, Map<String, String> parts, @Nullable String problem) {
    if (!Thread.currentThread().isInterrupted()) {
      newest = new Snapshot(newest.number() + 1, view, parts, problem);
      notifyAll();
    }
  }

  boolean isClosed() {
    return threads.isShutdown();
  }

  synchronized void close() {
    threads.shutdownNow();
  }
}
