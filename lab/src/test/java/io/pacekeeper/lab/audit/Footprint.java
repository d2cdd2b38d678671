package io.pacekeeper.lab.audit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the recovered cluster uses: threads and live heap of all nodes together, and stored bytes.
 *
 * @param after the time since the lab's start
 * @param oldestJvm tells for how long a leak could grow, because faults replace JVMs
 */
public record Footprint(
    Duration after, int nodes, long threads, long heap, long stored, Duration oldestJvm) {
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
