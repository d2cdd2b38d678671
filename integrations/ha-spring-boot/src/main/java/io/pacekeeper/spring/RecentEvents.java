package io.pacekeeper.spring;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterListener;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The last events of the cluster that this node has seen. */
final class RecentEvents implements ClusterListener {
  private static final int MAX_EVENTS = 100;

  private final Deque<Entry> entries = new ArrayDeque<>();

  /**
   * An event.
   *
   * @param at when this node learned of it
   * @param event what has happened
   */
  record Entry(Instant at, String event) {}

  @Override
  public synchronized void on(ClusterEvent event) {
    if (entries.size() == MAX_EVENTS) {
      entries.removeLast();
    }
    entries.addFirst(new Entry(Instant.now(), event.describe()));
  }

  /** Returns them, newest first. */
  synchronized List<Entry> newestFirst() {
    return List.copyOf(entries);
  }
}
