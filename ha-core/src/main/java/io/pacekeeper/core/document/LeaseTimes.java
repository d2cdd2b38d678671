package io.pacekeeper.core.document;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When each lease was last written, by the store's clock. These times affect only what the status
 * shows, and no decision depends on them.
 *
 * @param written the time of the last write, by node; the status draws no conclusion about a lease
 *     that is missing here
 * @param now when the times were read, by the same clock; null if the store does not tell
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
