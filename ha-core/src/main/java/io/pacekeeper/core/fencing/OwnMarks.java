package io.pacekeeper.core.fencing;

import io.pacekeeper.core.document.SwitchMark;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SwitchMark}s that this JVM wants in the store, one for each node that it fences. A
 * mark tells other nodes for how long a device may be powering that node's host off or on. This JVM
 * counts the duration of a mark from before the write, and other nodes count from after their read.
 * So this JVM's calls end before any other node stops waiting. For example, for calls of up to 60 s
 * and a write time of 10 s, this JVM relies on the mark for 70 s, and the mark tells readers to
 * wait 77 s.
 */
public final class OwnMarks {
  /**
   * Other nodes are told to wait a tenth longer than this JVM's device calls may take, because the
   * clocks of nodes differ in their rate.
   */
  private static final int MARGIN_DIVISOR = 10;

  private record Held(SwitchMark mark, long untilNanos) {}

  private final String self;
  private final String process;
  private final Duration writeTime;
  private final Map<String, Held> byNode = new HashMap<>();
  private long lastNumber;

  /**
   * Creates an empty set of the stored notes with which this JVM announces its device calls.
   *
   * @param writeTime the time allowed for storing a note, which is added to the note's duration.
   *     After a slower write, the note no longer covers the calls and is replaced
   */
  public OwnMarks(String self, String process, Duration writeTime) {
    this.self = self;
    this.process = process;
    this.writeTime = writeTime;
  }

  boolean isForeign(@Nullable SwitchMark mark) {
    return mark != null && !mark.process().equals(process);
  }

  /**
   * Returns the note to store so that other nodes wait while this JVM calls devices for a node, for
   * at least {@code time} from now. That is the current note if enough of its time is left, or else
   * a new note.
   */
  SwitchMark covering(String node, String incarnation, Duration time, long nowNanos) {
    Held held = byNode.get(node);
    if (held == null || held.untilNanos() - nowNanos < time.toNanos()) {
      Duration whole = time.plus(writeTime);
      SwitchMark mark =
          new SwitchMark(
              incarnation,
              self,
              process,
              ++lastNumber,
              whole.plus(whole.dividedBy(MARGIN_DIVISOR)));
      held = new Held(mark, nowNanos + whole.toNanos());
      byNode.put(node, held);
    }
    return held.mark();
  }

  /**
   * Forgets the note that announces this JVM's device calls for a node. The note may now be removed
   * from the store, so a further call needs a new one.
   */
  void drop(String node) {
    byNode.remove(node);
  }
}
