package io.pacekeeper.core.fencing;

import io.pacekeeper.core.document.PendingDeviceCall;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link PendingDeviceCall}s of this JVM, one for each node that it fences. Each is a mark in
 * the store that says for how long a fencing device may be powering a host off or on. The host's
 * node waits that long before it joins again.
 *
 * <p>This JVM's device calls must end before the other nodes stop waiting. So this JVM starts its
 * timer before it writes the mark, and the others start theirs after they have read it. They also
 * wait a tenth longer. For example, with 60 s for the calls and 10 s for the write, this JVM has 70
 * s, and the others wait 77 s.
 */
public final class OwnDeviceCalls {
  /**
   * Adds a safety margin of one tenth for clock drift. For example, if this JVM allows itself 70 s
   * to call the fencing devices, it tells the fenced node to wait 77 s before rejoining.
   */
  private static final int MARGIN_DIVISOR = 10;

  private record Held(PendingDeviceCall pending, long untilNanos) {}

  private final String self;
  private final String process;
  private final Duration writeTime;
  private final Map<String, Held> byNode = new HashMap<>();
  private long lastNumber;

  /**
   * Creates an instance that has announced no calls of fencing devices yet.
   *
   * @param writeTime the time allowed for writing such an announcement, a {@link
   *     PendingDeviceCall}, to the store. It is added to each mark's duration, so that the calls
   *     still have their full time after the write
   */
  public OwnDeviceCalls(String self, String process, Duration writeTime) {
    this.self = self;
    this.process = process;
    this.writeTime = writeTime;
  }

  boolean isForeign(@Nullable PendingDeviceCall pending) {
    return pending != null && !pending.process().equals(process);
  }

  /**
   * Returns the {@link PendingDeviceCall} to store before this JVM calls fencing devices for a
   * node. For at least {@code time} from now, the mark keeps that node from joining, so that no
   * late power cut hits its services. The previous mark for the node is reused if it lasts that
   * long.
   */
  PendingDeviceCall covering(String node, String incarnation, Duration time, long nowNanos) {
    Held held = byNode.get(node);
    if (held == null || held.untilNanos() - nowNanos < time.toNanos()) {
      Duration whole = time.plus(writeTime);
      PendingDeviceCall pending =
          new PendingDeviceCall(
              incarnation,
              self,
              process,
              ++lastNumber,
              whole.plus(whole.dividedBy(MARGIN_DIVISOR)));
      held = new Held(pending, nowNanos + whole.toNanos());
      byNode.put(node, held);
    }
    return held.pending();
  }

  /**
   * Forgets this JVM's {@link PendingDeviceCall} for a node: the announcement that a fencing device
   * may be powering the node's host off or on. The next device call for that node gets a new mark.
   */
  void drop(String node) {
    byNode.remove(node);
  }
}
