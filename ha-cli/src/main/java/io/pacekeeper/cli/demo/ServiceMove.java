package io.pacekeeper.cli.demo;

import io.pacekeeper.cli.demo.ActivityLog.Stay;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The move of a service to another node.
 *
 * @param service the service's name
 * @param from the old node
 * @param to the new node
 * @param gapNanos how long the service was down
 */
record ServiceMove(String service, String from, String to, long gapNanos) {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * Returns the move that followed a stay, or null if there is none yet. A restart in place is no
   * move.
   */
  static @Nullable ServiceMove after(String service, Stay before, List<Stay> stays) {
    @Nullable Stay left = null;
    for (Stay stay : stays) {
      if (left != null && left.isOver()) {
        if (!stay.node().equals(left.node())) {
          return new ServiceMove(service, left.node(), stay.node(), stay.from() - left.to());
        }
        left = stay;
      }
      if (stay.from() == before.from() && stay.node().equals(before.node())) {
        left = stay;
      }
    }
    return null;
  }

  long gapMillis() {
    return Math.round((double) gapNanos / NANOS_PER_MILLI);
  }

  /** Returns the move as a machine-readable line. */
  String result(String step) {
    return "RESULT %s resource=%s from=%s to=%s gap_ms=%s"
        .formatted(step, service, from, to, gapMillis());
  }

  /** Returns the service with its gap, for the table. */
  String describe() {
    return "%s (down for %s ms)".formatted(service, gapMillis());
  }
}
