package io.pacekeeper.runtime;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * When a node first saw the present version of each lease, for a status that it makes from memory.
 * Thread-safe.
 */
final class SeenRenewals {
  private record Seen(long modified, long nanos) {}

  private final Map<DocumentKey, Seen> seen = new ConcurrentHashMap<>();

  void note(Input.FromLayer input, Clock clock) {
    if (input instanceof Input.Changed changed) {
      note(changed.stored(), clock);
    } else if (input instanceof Input.ReadDone done) {
      done.documents().forEach(stored -> note(stored, clock));
    } else if (input instanceof Input.Removed removed) {
      seen.remove(removed.key());
    }
  }

  private void note(Stored stored, Clock clock) {
    if (stored.key().kind() == DocumentKey.Kind.LEASE) {
      seen.merge(
          stored.key(),
          new Seen(stored.modified(), clock.nanoTime()),
          (old, next) -> old.modified() == next.modified() ? old : next);
    }
  }

  /**
   * Returns the times of those leases whose last write it has seen.
   *
   * @param silence for how long this node's own renewal is overdue, which is no fault of others
   */
  LeaseTimes of(List<Stored> documents, String self, Duration silence, Moment now) {
    Map<String, Instant> written = new HashMap<>();
    for (Stored stored : documents) {
      Seen last = seen.get(stored.key());
      if (last != null && last.modified() >= stored.modified()) {
        written.put(stored.key().node(), now.wall().minusNanos(now.nanos() - last.nanos()));
      }
    }
    written.remove(self);
    return new LeaseTimes(written, now.wall().minus(silence));
  }
}
