package io.pacekeeper.core.document;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When the leases were last written, by the clock of the store. This decides only what is shown.
 *
 * <p>PostgreSQL keeps the time in the column {@code owner} of the lease's row, which needs no
 * further write and survives a crash. Its table of sessions would not do: a crash empties it, and a
 * session can live without renewals. Commit numbers that follow the clock would repeat on a new
 * primary with a slower clock. If a node wrote its own time into its lease, the clocks would differ
 * more, and every watcher would have to read each renewal.
 *
 * @param written by node; a lease that is left out is not judged
 * @param now when they were read, by the same clock; null if the store does not tell
 */
public record LeaseTimes(Map<String, Instant> written, @Nullable Instant now) {
  /** Of a store that keeps no times. */
  public static final LeaseTimes NONE = new LeaseTimes(Map.of(), null);

  public LeaseTimes {
    written = Map.copyOf(written);
  }

  /** Returns the last write of any lease, or null if there is none. */
  public @Nullable Instant newest() {
    return written.values().stream().max(Comparator.naturalOrder()).orElse(null);
  }

  /** Returns the same as read at this time of the store. */
  public LeaseTimes at(Instant time) {
    return new LeaseTimes(written, time);
  }
}
