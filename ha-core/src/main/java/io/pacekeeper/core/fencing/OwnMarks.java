package io.pacekeeper.core.fencing;

import io.pacekeeper.core.document.SwitchMark;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SwitchMark}s of this JVM, one for each node that it fences. A mark is a note in the
 * store that says for how long a fencing device may be powering a host off or on. The host's node
 * waits that long before it joins again.
 *
 * <p>This JVM's device calls must end before the other nodes stop waiting. So this JVM starts its
 * timer before it writes the mark, and the others start theirs after they have read it. They also
 * wait a tenth longer. For example, with 60 s for the calls and 10 s for the write, this JVM has 70
 * s, and the others wait 77 s.
 */
public final class OwnMarks {
  /**
   * A fenced node is told to wait a tenth longer before it joins than this JVM's device calls may
   * take, because the clocks of nodes differ in their rate.
   */
  private static final int MARGIN_DIVISOR = 10;

  private record Held(SwitchMark mark, long untilNanos) {}

  private final String self;
  private final String process;
  private final Duration writeTime;
  private final Map<String, Held> byNode = new HashMap<>();
  private long lastNumber;

  /**
   * Creates an instance without any {@link SwitchMark}.
   *
   * @param writeTime how long writing a mark to the store may take. Each mark lasts this much
   *     longer than the fencing calls that it announces. If the write takes longer, too little time
   *     is left for the calls, and a new mark is needed.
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
   * Returns the {@link SwitchMark} to store before this JVM calls fencing devices for a node. For
   * at least {@code time} from now, the mark keeps that node from joining, so that no late power
   * cut hits its services. The previous mark for the node is reused if it lasts that long.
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
