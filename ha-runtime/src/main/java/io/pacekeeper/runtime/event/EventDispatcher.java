package io.pacekeeper.runtime.event;

import com.google.common.base.CharMatcher;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.log.RepeatedFailures;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs events and passes them to the listeners, on its own thread, so that a slow logger or
 * listener cannot block the loop. If the queue is full, the oldest events are dropped and counted.
 */
public final class EventDispatcher implements Consumer<ClusterEvent>, AutoCloseable {
  private static final SafeLog LOG = new SafeLog(EventDispatcher.class);

  /** The length of the queue. */
  static final int CAPACITY = 1_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** How long the thread pauses after it has emptied the queue. */
  private static final Duration BREATH = Duration.ofMillis(2);

  private final LogContext log;
  private final String cluster;
  private final Thread thread;
  private final List<ClusterListener> listeners = new CopyOnWriteArrayList<>();

  private final RepeatedFailures failedStarts = new RepeatedFailures(System::nanoTime);
  private final BlockingQueue<Item> queue = new ArrayBlockingQueue<>(CAPACITY);

  /** Tells the listeners of single resources what is new. Called after each item. */
  private final Runnable others;

  /** Whether {@link Item#NEWS} waits, so that it takes one place in the queue at most. */
  private final AtomicBoolean news = new AtomicBoolean();

  /** An event that waits, or one of the constants. */
  private record Item(@Nullable ClusterEvent event, boolean isLast) {
    /** There may be something new for the listeners of single resources. */
    static final Item NEWS = new Item(null, false);

    /** Ends the thread. */
    static final Item END = new Item(null, true);
  }

  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicLong dropped = new AtomicLong();

  /** Whether the thread has taken {@link Item#END}. Only the thread uses it. */
  private boolean last;

  /**
   * Creates a dispatcher.
   *
   * @param others tells the listeners of single resources what is new, on the same thread
   */
  public EventDispatcher(LogContext log, Runnable others) {
    this.log = log;
    this.cluster = log.cluster();
    this.others = others;
    this.thread =
        Thread.ofPlatform()
            .name("ha-" + cluster + "-events")
            .daemon()
            .unstarted(new RestartingRunnable(this::run));
  }

  /**
   * Starts the thread, which begins with the events that are already waiting. Further calls have no
   * effect.
   */
  public void start() {
    if (started.compareAndSet(false, true)) {
      thread.start();
    }
  }

  public void add(ClusterListener listener) {
    listeners.add(listener);
  }

  @Override
  public void accept(ClusterEvent event) {
    put(new Item(event, false));
  }

  /** Has the listeners of single resources told what is new. */
  public void tellOthers() {
    if (news.compareAndSet(false, true)) {
      put(Item.NEWS);
    }
  }

  /** Returns whether the calling thread is the one that calls the listeners. */
  public boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  /** Delivers the waiting events, waits up to two seconds for that, and ends the thread. */
  @Override
  public void close() {
    put(Item.END);
    if (!isCurrent()) {
      try {
        thread.join(TIMEOUT.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void put(Item item) {
    while (!queue.offer(item)) {
      Item oldest = queue.poll();
      if (oldest != null && oldest.event() != null) {
        dropped.incrementAndGet();
      }
    }
  }

  private void run() {
    // For as long as the thread lives, because only listeners use it.
    log.enter();
    while (!last) {
      try {
        Item item = next();
        last = item.isLast();
        warnOfDropped();
        ClusterEvent event = item.event();
        if (event != null) {
          tell(event);
        }
        news.set(false);
        LOG.attempt("tell the listeners of resources", others);
      } catch (InterruptedException e) {
        // A listener interrupted the thread, which must go on until close() is called.
        LOG.debug("cluster={} the thread of the events was interrupted", cluster, e);
      }
    }
  }

  /**
   * Waits for the next event. Events come in bursts, and waking this thread costs the loop time. A
   * short pause avoids that the loop wakes it for every single event.
   */
  private Item next() throws InterruptedException {
    Item item = queue.poll();
    if (item == null) {
      LockSupport.parkNanos(this, BREATH.toNanos());
      item = queue.take();
    }
    return item;
  }

  private void warnOfDropped() {
    long count = dropped.getAndSet(0);
    if (count > 0) {
      LOG.warn("cluster={} {} events were dropped: a listener is too slow", cluster, count);
    }
  }

  private void tell(ClusterEvent event) {
    LOG.attempt("log an event", () -> write(event));
    for (ClusterListener listener : listeners) {
      try (LogContext.Saved saved = enter(event)) {
        listener.on(event);
      } catch (Throwable e) {
        LOG.attempt(
            "log the failure of a listener",
            () -> LOG.warn("cluster={} a listener failed at: {}", cluster, event.describe(), e));
      }
    }
  }

  private void write(ClusterEvent event) {
    if (event instanceof ClusterEvent.ResourceStarted started) {
      failedStarts.succeeded(started.resource());
    }
    if (event instanceof ClusterEvent.OperationFailed failed
        && failed.operation() == Operation.START) {
      writeFailedStart(failed);
    } else if (event instanceof ClusterEvent.ResourceStopped stopped
        && failedStarts.repeats(stopped.resource())) {
      LOG.debug("cluster={} {}", cluster, event.describe());
    } else if (event instanceof ClusterEvent.TransitionOrdered ordered && ordered.actions() == 0) {
      LOG.debug("cluster={} {}", cluster, event.describe());
    } else if (event instanceof ClusterEvent.JobFailed) {
      LOG.debug("cluster={} {}", cluster, event.describe()); // The job logs it with the trace.
    } else if (isBad(event)) {
      LOG.warn("cluster={} {}", cluster, LogText.of(event));
    } else if (LOG.isInfoEnabled()) {
      LOG.info("cluster={} {}", cluster, LogText.of(event));
    }
  }

  private void writeFailedStart(ClusterEvent.OperationFailed failed) {
    // Ports, times and counts differ between attempts.
    String cause = CharMatcher.inRange('0', '9').removeFrom(failed.reason());
    RepeatedFailures.Verdict verdict = failedStarts.failed(failed.resource(), cause);
    if (verdict.news()) {
      LOG.warn("cluster={} {}", cluster, LogText.of(failed));
    } else if (verdict.repeats() > 0) {
      LOG.warn("cluster={} {}; repeats: {}", cluster, LogText.of(failed), verdict.repeats());
    } else {
      LOG.debug("cluster={} {}", cluster, failed.describe());
    }
  }

  /** Adds the resource that an event is about to the log's context. */
  private LogContext.Saved enter(ClusterEvent event) {
    if (event instanceof ClusterEvent.ResourceStarted started) {
      return enter(started.resource(), started.fencingToken());
    } else if (event instanceof ClusterEvent.ResourcePromoted promoted) {
      return enter(promoted.resource(), promoted.fencingToken());
    } else if (event instanceof ClusterEvent.ResourceDemoted demoted) {
      return enter(demoted.resource(), 0);
    } else if (event instanceof ClusterEvent.ResourceStopped stopped) {
      return enter(stopped.resource(), 0);
    } else if (event instanceof ClusterEvent.OperationFailed failed) {
      return enter(failed.resource(), 0);
    } else if (event instanceof ClusterEvent.JobFailed failed) {
      return enter(failed.job(), 0);
    }
    return log.enter();
  }

  private static LogContext.Saved enter(String instance, long token) {
    return LogContext.add(InstanceName.resource(instance), token);
  }

  static boolean isBad(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.FencingDeviceChanged changed -> !changed.usable();
      case ClusterEvent.NodeUnclean _,
          ClusterEvent.NodeFenced _,
          ClusterEvent.FencingAttemptFailed _,
          ClusterEvent.FencingFailed _,
          ClusterEvent.OperationFailed _,
          ClusterEvent.ConnectionLost _,
          ClusterEvent.LeaseEnding _,
          ClusterEvent.DocumentUnreadable _,
          ClusterEvent.JoinRefused _,
          ClusterEvent.Warned _,
          ClusterEvent.Exiting _,
          ClusterEvent.Halting _ ->
          true;
      case ClusterEvent.Joined _,
          ClusterEvent.Leaving _,
          ClusterEvent.Left _,
          ClusterEvent.JoinDelayed _,
          ClusterEvent.NodeOnline _,
          ClusterEvent.NodeOffline _,
          ClusterEvent.FencingRequested _,
          ClusterEvent.DcElected _,
          ClusterEvent.TransitionOrdered _,
          ClusterEvent.ResourcesMoved _,
          ClusterEvent.ResourceStarted _,
          ClusterEvent.ResourceStopped _,
          ClusterEvent.ResourcePromoted _,
          ClusterEvent.ResourceDemoted _,
          ClusterEvent.JobFailed _,
          ClusterEvent.ConnectionRestored _ ->
          false;
    };
  }
}
