package io.pacekeeper.spring.adapter;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;

/** The threads that a stop may interrupt at this moment. No such interrupt outlives its wait. */
final class Waits {
  private final Map<Thread, Long> since = new HashMap<>();
  private final Set<Thread> interrupted = new HashSet<>();

  synchronized void begin() {
    since.put(Thread.currentThread(), System.nanoTime());
  }

  /** Ends the wait of this thread, if it has one, and returns whether a stop has interrupted it. */
  synchronized boolean end() {
    since.remove(Thread.currentThread());
    boolean was = interrupted.remove(Thread.currentThread());
    if (was) {
      Thread.interrupted();
    }
    return was;
  }

  /**
   * Interrupts each wait whose beginning, a {@code nanoTime}, is too long ago. Returns whether an
   * interrupted one goes on.
   */
  synchronized boolean interrupt(LongPredicate tooLongAgo) {
    since.forEach((thread, began) -> {
      if (tooLongAgo.test(began)) {
        interrupted.add(thread);
        thread.interrupt();
      }
    });
    return !interrupted.isEmpty();
  }

  synchronized boolean isInterrupted() {
    return interrupted.contains(Thread.currentThread());
  }

  synchronized boolean isEmpty() {
    return since.isEmpty();
  }
}
