package io.pacekeeper.agents.tools;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A running call of an agent. It determines what happens if the agent calls a tool, such as {@code
 * crm_attribute}, while the store is unreachable. Thread-safe.
 *
 * <p>The tool normally waits for the store. A monitor would then time out, and the cluster would
 * restart a healthy database. So such a monitor is killed, and its result is discarded.
 *
 * <p>Two kinds of monitor still count as failed:
 *
 * <ul>
 *   <li>One whose tool waits because of a fault of the node itself. That monitor is left to time
 *       out, so that the resource moves.
 *   <li>One that fails without calling a tool, even if the store is down at that time.
 * </ul>
 */
public final class RunningAction {
  /** Ends the processes of an action. */
  public interface Kill {
    /** Returns when they have ended. */
    void run() throws IOException, InterruptedException;
  }

  private final Map<String, String> meta;
  private final boolean ending;
  private @Nullable Kill kill;
  private boolean cancelled;

  private RunningAction(Map<String, String> meta, boolean ending, @Nullable Kill kill) {
    this.meta = meta;
    this.ending = ending;
    this.kill = kill;
  }

  /** Returns a part of a stop or demotion, which goes on with what is known. */
  public static RunningAction ending(Map<String, String> meta) {
    return new RunningAction(meta, true, null);
  }

  /** Returns an action that waits for the store until its timeout. */
  public static RunningAction waiting(Map<String, String> meta) {
    return new RunningAction(meta, false, null);
  }

  /** Returns an action that is killed, because its timeout would count as a failure. */
  public static RunningAction cancelledBy(Map<String, String> meta, Kill kill) {
    return new RunningAction(meta, false, kill);
  }

  /** Returns whether it is part of a stop or demotion. */
  public boolean isEnding() {
    return ending;
  }

  /** Returns whether it was killed, so that its exit status says nothing. */
  public synchronized boolean isCancelled() {
    return cancelled;
  }

  /** Returns the meta attributes of its instance. */
  Map<String, String> meta() {
    return meta;
  }

  synchronized void missesStore() throws IOException, InterruptedException {
    if (kill != null) {
      cancelled = true;
      kill.run();
    }
  }

  /** From now on, a kill would hit the next action of the instance. */
  synchronized void ended() {
    kill = null;
  }
}
