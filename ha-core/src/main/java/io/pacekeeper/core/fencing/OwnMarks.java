package io.pacekeeper.core.fencing;

import io.pacekeeper.core.document.SwitchMark;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SwitchMark}s that this JVM wants in the store. The caller counts the time of a mark
 * from before it is written, and a reader from after it is read. So the calls end before any reader
 * stops waiting.
 */
public final class OwnMarks {
  /** Readers wait a tenth longer, because clocks differ in their rate. */
  private static final int MARGIN = 10;

  private record Held(SwitchMark mark, long untilNanos) {}

  private final String self;
  private final String process;
  private final Duration writeTime;
  private final Map<String, Held> byNode = new HashMap<>();
  private long lastNumber;

  /**
   * Creates the marks of a JVM.
   *
   * @param writeTime how long the write of a mark may take before a new mark is needed
   */
  public OwnMarks(String self, String process, Duration writeTime) {
    this.self = self;
    this.process = process;
    this.writeTime = writeTime;
  }

  boolean isForeign(@Nullable SwitchMark mark) {
    return mark != null && !mark.process().equals(process);
  }

  /** Returns a mark that lasts for so long from now. The present mark stays if it does. */
  SwitchMark covering(String node, String incarnation, Duration time, long nowNanos) {
    Held held = byNode.get(node);
    if (held == null || held.untilNanos() - nowNanos < time.toNanos()) {
      Duration whole = time.plus(writeTime);
      SwitchMark mark =
          new SwitchMark(
              incarnation, self, process, ++lastNumber, whole.plus(whole.dividedBy(MARGIN)));
      held = new Held(mark, nowNanos + whole.toNanos());
      byNode.put(node, held);
    }
    return held.mark();
  }

  /** The mark may be removed from now on, so no further call may rely on it. */
  void drop(String node) {
    byNode.remove(node);
  }
}
