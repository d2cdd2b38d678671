package io.pacekeeper.lab.audit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the recovered cluster uses: threads and live heap of all nodes together, and stored bytes.
 *
 * <p>The lab measures at the first recovery after five minutes, and at the end. Each figure may
 * grow by a quarter, plus 10 threads, 1 MB of heap or 24 KB in the store for each node, whose
 * histories are still filling. Faults replace JVMs, which hides slow leaks, so the report calls
 * threads and heap bounded only if a JVM was measured twice, at least three minutes apart.
 *
 * @param after the time since the lab's start
 * @param oldestJvm tells for how long a leak could grow, because faults replace JVMs
 */
public record Footprint(
    Duration after, int nodes, long threads, long heap, long stored, Duration oldestJvm) {
  public static final String TOO_SHORT = "The run is too short to judge growth";

  /** Returns what has grown by more than a quarter and some room for each node. */
  public List<String> excessOver(Footprint before) {
    return Stream.of(
            excess("threads", before.threads, threads, 10),
            excess("bytes of live heap", before.heap, heap, 1 << 20),
            // The histories of events, activations and fencings are not full after five minutes.
            excess("stored bytes", before.stored, stored, 24 << 10))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Says what the comparison shows, which is little if a leak had no time to grow. */
  public String verdictSince(Footprint before) {
    Duration between = after.minus(before.after);
    if (!excessOver(before).isEmpty()) {
      return "Threads, live heap or stored bytes are NOT bounded";
    }
    if (between.compareTo(Duration.ofMinutes(3)) < 0) {
      return TOO_SHORT;
    }
    return oldestJvm.compareTo(between) < 0
        ? "Stored bytes are bounded. No JVM was measured twice, so a leak of threads or heap could be hidden"
        : "Threads, live heap and stored bytes are bounded";
  }

  private Optional<String> excess(String what, long before, long now, long room) {
    long bound = before + before / 4 + room * nodes;
    return now <= bound
        ? Optional.empty()
        : Optional.of(
            "the %s have grown from %s to %s, above the bound of %s"
                .formatted(what, before, now, bound));
  }

  @Override
  public String toString() {
    return "After %s s: %s threads, %s KB of live heap, %s stored bytes; the oldest JVM has run for %s s"
        .formatted(after.toSeconds(), threads, heap >> 10, stored, oldestJvm.toSeconds());
  }
}
